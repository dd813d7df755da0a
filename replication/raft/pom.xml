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
  <artifactId>longboat-raft</artifactId>
  <name>Longboat raft</name>
  <description>Several nodes that hold the same store.</description>

  <properties>
    <forkCount>${longboat.test.forks}</forkCount>
    <longboat.test.jit>4</longboat.test.jit>
    <!-- An option of the JVM that scripts/test/sim sets for a long search. -->
    <longboat.test.search/>
  </properties>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-disk</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-api</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-backup</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>io.microraft</groupId><artifactId>microraft</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration><argLine>${longboat.test.args} ${longboat.test.search}</argLine></configuration>
      </plugin>
    </plugins>
  </build>
</project>
