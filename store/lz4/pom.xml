<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longboat</groupId>
    <artifactId>longboat</artifactId>
    <version>2.0.0</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>
  <artifactId>longboat-lz4</artifactId>
  <name>Longboat lz4</name>
  <description>Values compressed by LZ4, in Java alone: for those who want it.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-api</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>at.yawk.lz4</groupId><artifactId>lz4-java</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
