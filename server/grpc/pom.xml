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
  <artifactId>longboat-grpc</artifactId>
  <name>Longboat grpc</name>
  <description>The native gRPC API, longboat.v1.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-backup</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-access</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-survey</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-proto</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-calls</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The name that Java would derive belongs to the module calls, with the released types. -->
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries><Automatic-Module-Name>dev.longboat.grpc.server</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
  <profiles>
    <profile>
      <!-- In make test, nearly all later modules wait for this one. -->
      <id>both-cores</id>
      <activation><property><name>longboat.javaOnly</name></property></activation>
      <properties><forkCount>2</forkCount></properties>
    </profile>
  </profiles>
</project>
