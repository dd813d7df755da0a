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
  <artifactId>longboat-bom</artifactId>
  <packaging>pom</packaging>
  <name>Longboat BOM</name>
  <description>The versions of Longboat's artifacts, and of the Netty, gRPC and Protocol Buffers that they are tested with.</description>

  <!-- scripts/release/artifacts publishes exactly the modules of this list. -->
  <dependencyManagement>
    <dependencies>
      <!-- What programs depend on. -->
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-lz4</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-zstd</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-s3</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-quorum</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-junit</artifactId><version>${project.version}</version></dependency>
      <!-- What those need. -->
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-disk</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-journal</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-table</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-rows</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-manifest</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-upgrade</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-optimistic</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-backup</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-raft</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-proto</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-etcdproto</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-certs</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-access</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-survey</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-calls</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-peers</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-transport</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-grpc</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>dev.longboat</groupId><artifactId>longboat-etcd</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.netty</groupId><artifactId>netty-bom</artifactId><version>${netty.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-bom</artifactId><version>${protobuf.version}</version><type>pom</type><scope>import</scope></dependency>
    </dependencies>
  </dependencyManagement>

  <profiles>
    <profile>
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <!-- The published BOM has the list above, and nothing that the parent manages. -->
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>flatten-maven-plugin</artifactId>
            <configuration>
              <pomElements>
                <dependencyManagement>extended_interpolate</dependencyManagement>
                <dependencies>remove</dependencies>
              </pomElements>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
