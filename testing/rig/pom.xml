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
  <artifactId>longboat-rig</artifactId>
  <name>Longboat rig</name>
  <description>Starts and ends servers, ours and peers, and talks to each in one way.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-disk</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-proto</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency>
      <groupId>io.grpc</groupId>
      <artifactId>grpc-protobuf-lite</artifactId>
      <exclusions><exclusion><groupId>com.google.protobuf</groupId><artifactId>protobuf-javalite</artifactId></exclusion></exclusions>
    </dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>redis.clients</groupId><artifactId>jedis</artifactId></dependency>
  </dependencies>
</project>
