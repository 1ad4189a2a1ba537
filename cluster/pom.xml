<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ozone</groupId>
    <artifactId>ozone</artifactId>
    <version>0.1.0-SNAPSHOT</version>
  </parent>
  <artifactId>ozone-cluster</artifactId>
  <name>Ozone: cluster</name>
  <description>Daemon launcher, ozone local, the embedded cluster and all integration tests.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-om</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-scm</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-datanode</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-s3gateway</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-recon</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-cli</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>s3</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>url-connection-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>${opentelemetry.proto.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>process-cluster</id>
            <goals><goal>test-jar</goal></goals>
            <!-- Clusters of processes, for the tests of other modules. -->
            <configuration><includes><include>io/ozone/cluster/proof/**</include></includes></configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <!-- Whole clusters and their load generators share this heap; a killed or alone cluster has the default 1 GB. -->
        <!-- The compiler inlines as little as that of a daemon. -->
        <configuration><argLine>-Djava.util.concurrent.ForkJoinPool.common.parallelism=2 -Xmx2g -XX:+ExitOnOutOfMemoryError -XX:MaxInlineLevel=6 -XX:FreqInlineSize=100 -XX:InlineSmallCode=800</argLine></configuration>
      </plugin>
    </plugins>
  </build>
</project>
