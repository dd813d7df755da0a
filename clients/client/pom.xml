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
  <artifactId>longboat-client</artifactId>
  <name>Longboat client</name>
  <description>The Java client.</description>

  <properties>
    <maven.compiler.release>21</maven.compiler.release>
  </properties>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-proto</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-optimistic</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-core</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <!-- All that grpc-netty names, so that a program gets our version of Netty and not its older one. -->
    <dependency><groupId>io.netty</groupId><artifactId>netty-codec-http2</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-handler-proxy</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-unix-common</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <!-- The server in memory, for the tests of the command line. -->
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution><goals><goal>test-jar</goal></goals></execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
