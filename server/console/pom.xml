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
  <artifactId>longboat-console</artifactId>
  <name>Longboat console</name>
  <description>The page that shows the whole store as of any moment, and its JSON API.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-access</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-survey</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-text</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-formats</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-kube</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-calls</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-web</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>
</project>
