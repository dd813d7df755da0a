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
  <artifactId>longboat-engine</artifactId>
  <name>Longboat engine</name>
  <description>The store itself, embeddable.</description>

  <properties>
    <forkCount>${longboat.test.forks}</forkCount>
    <longboat.test.jit>4</longboat.test.jit>
  </properties>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-disk</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-journal</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-table</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-api</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-rows</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-manifest</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-upgrade</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-optimistic</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-backup</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
  <profiles>
    <profile>
      <!-- In make test, nearly all later modules wait for this one. -->
      <id>both-cores</id>
      <activation><property><name>longboat.javaOnly</name></property></activation>
      <properties><forkCount>2</forkCount></properties>
    </profile>
  </profiles>
</project>
