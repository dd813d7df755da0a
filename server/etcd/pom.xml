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
  <artifactId>longboat-etcd</artifactId>
  <name>Longboat etcd</name>
  <description>The etcd v3 API.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-access</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-proto</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-etcdproto</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-calls</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-transport</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-grpc</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java-util</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>io.etcd</groupId><artifactId>jetcd-core</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries><Automatic-Module-Name>dev.longboat.etcd</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
