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
  <artifactId>longboat-bench</artifactId>
  <name>Longboat bench</name>
  <description>lbbench: the demos, the fault tests, experiments beside the peers, and the report.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-rig</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-disk</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-proto</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-etcdproto</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-junit</artifactId><version>${project.version}</version><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-picocli</artifactId></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId></dependency>
    <dependency><groupId>org.hdrhistogram</groupId><artifactId>HdrHistogram</artifactId></dependency>
    <!-- The report: its plots, and itself as HTML and PDF. -->
    <dependency><groupId>org.knowm.xchart</groupId><artifactId>xchart</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark</artifactId></dependency>
    <dependency><groupId>org.commonmark</groupId><artifactId>commonmark-ext-gfm-tables</artifactId></dependency>
    <dependency><groupId>io.github.openhtmltopdf</groupId><artifactId>openhtmltopdf-pdfbox</artifactId></dependency>
    <!-- Peers. -->
    <dependency><groupId>org.rocksdb</groupId><artifactId>rocksdbjni</artifactId></dependency>
    <dependency><groupId>org.lmdbjava</groupId><artifactId>lmdbjava</artifactId></dependency>
    <dependency><groupId>com.h2database</groupId><artifactId>h2-mvstore</artifactId></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifest><addClasspath>true</addClasspath><mainClass>dev.longboat.bench.LbBench</mainClass></manifest></archive>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The server, in memory and as a process. A build that skips the tests makes no jar of them. -->
      <id>with-tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-server</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
