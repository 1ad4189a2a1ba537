<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>io.ozone</groupId>
    <artifactId>ozone</artifactId>
    <version>0.4.0-SNAPSHOT</version>
  </parent>
  <artifactId>ozone-recon</artifactId>
  <name>Ozone: recon</name>
  <description>Recon: what is wrong in a cluster, and where its space is.</description>

  <dependencies>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-om</artifactId></dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId><artifactId>d3</artifactId><version>${d3.version}</version>
      <!-- Its bundle contains them. -->
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-common</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-om</artifactId><type>test-jar</type><scope>test</scope></dependency>
    <dependency><groupId>io.ozone</groupId><artifactId>ozone-simulation</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
