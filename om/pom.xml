<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ozone</groupId>
    <artifactId>ozone</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>ozone-om</artifactId>
  <name>Ozone: om</name>
  <description>Ozone Manager: volumes, buckets, keys.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-access</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-raft</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-server</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.apache.commons</groupId><artifactId>commons-compress</artifactId><version>${commons.compress.version}</version></dependency>
    <dependency><groupId>com.github.ben-manes.caffeine</groupId><artifactId>caffeine</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-simulation</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId><type>test-jar</type><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <id>random-commands</id>
            <goals><goal>test-jar</goal></goals>
            <!-- For Recon's simulation and the tests of clusters. It is empty when the modules are built without tests. -->
            <configuration><includes><include>io/ozone/om/*.class</include><include>io/ozone/om/check/*</include></includes><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
