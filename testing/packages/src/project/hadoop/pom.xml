<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>example</groupId><artifactId>project</artifactId><version>1</version></parent>
  <artifactId>hadoop</artifactId>
  <dependencies>
    <dependency>
      <groupId>io.ozone</groupId><artifactId>ozone-filesystem-hadoop3</artifactId><version>${ozone.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-api</artifactId><version>3.4.3</version>
    </dependency>
    <dependency>
      <groupId>org.apache.hadoop</groupId><artifactId>hadoop-client-runtime</artifactId><version>3.4.3</version>
    </dependency>
  </dependencies>
</project>
