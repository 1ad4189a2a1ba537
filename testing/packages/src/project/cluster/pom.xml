<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>example</groupId><artifactId>project</artifactId><version>1</version></parent>
  <artifactId>cluster</artifactId>
  <dependencies>
    <dependency>
      <groupId>io.ozone</groupId><artifactId>ozone-cluster</artifactId><version>${ozone.version}</version>
    </dependency>
  </dependencies>
</project>
