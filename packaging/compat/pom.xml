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
  <artifactId>longboat-compat-derivation</artifactId>
  <name>Longboat compat, derivation</name>
  <description>Derives the Java API of the first release from today's classes. The folder artifact packs the result.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-lz4</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-zstd</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId></dependency>
    <dependency><groupId>org.ow2.asm</groupId><artifactId>asm-commons</artifactId></dependency>
  </dependencies>
</project>
