<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ozone</groupId>
    <artifactId>ozone</artifactId>
    <version>0.4.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>ozone-integration</artifactId>
  <name>Ozone: integration tests</name>
  <description>Tests of complete clusters, of compatibility, and of the rules for the source code.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-harness</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-om</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-scm</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-s3gateway</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <!-- ArchitectureTest sees only the modules on its class path. -->
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-filesystem</artifactId><scope>test</scope></dependency>
    <!-- To compile the client that runs with the Hadoop classes of an earlier release. -->
    <dependency><groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>iam</artifactId><scope>test</scope></dependency>
    <dependency><groupId>software.amazon.awssdk</groupId><artifactId>sts</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.seleniumhq.selenium</groupId><artifactId>selenium-chrome-driver</artifactId><version>${selenium.version}</version><scope>test</scope></dependency>
    <dependency><groupId>io.opentelemetry.proto</groupId><artifactId>opentelemetry-proto</artifactId><version>${opentelemetry.proto.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-failsafe-plugin</artifactId>
        <!-- In smaller regions, the arrays of large objects keep G1 marking. -->
        <configuration><argLine>${cluster.jvm.args} ${huge.pages} -XX:G1HeapRegionSize=16m</argLine></configuration>
      </plugin>
    </plugins>
  </build>
</project>
