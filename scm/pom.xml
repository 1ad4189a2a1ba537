<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ozone</groupId>
    <artifactId>ozone</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>ozone-scm</artifactId>
  <name>Ozone: scm</name>
  <description>Storage Container Manager: nodes, pipelines, containers, blocks.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-raft</artifactId></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-server</artifactId></dependency>
    <dependency><groupId>org.bouncycastle</groupId><artifactId>bcpkix-jdk18on</artifactId></dependency>
    <dependency><groupId>org.roaringbitmap</groupId><artifactId>RoaringBitmap</artifactId></dependency>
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
            <id>invariants</id>
            <goals><goal>test-jar</goal></goals>
            <!-- For the tests of clusters. It is empty when the modules are built without tests. -->
            <configuration><includes><include>io/ozone/scm/state/Invariants*</include></includes><skip>false</skip></configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
