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
  <artifactId>longboat-server</artifactId>
  <name>Longboat server</name>
  <description>lbserver: configuration and composition.</description>

  <properties>
    <forkCount>${longboat.test.forks}</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-text</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-certs</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-access</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-lz4</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-zstd</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-calls</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-transport</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-grpc</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-raft</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-mesh</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-peers</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-classic</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-web</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-etcd</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-console</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-picocli</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-services</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-classes-epoll</artifactId></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-x86_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>io.netty</groupId><artifactId>netty-transport-native-epoll</artifactId><classifier>linux-aarch_64</classifier><scope>runtime</scope></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>jul-to-slf4j</artifactId></dependency>
    <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-jdk-platform-logging</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>ch.qos.logback</groupId><artifactId>logback-classic</artifactId></dependency>
    <!-- Last on the class path, so that no other class is looked for in its many jars. -->
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-s3</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering></resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifest><addClasspath>true</addClasspath><mainClass>dev.longboat.server.LbServer</mainClass></manifest></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
