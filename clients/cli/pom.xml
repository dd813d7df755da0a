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
  <artifactId>longboat-cli</artifactId>
  <name>Longboat cli</name>
  <description>lbclient.</description>

  <properties>
    <forkCount>${longboat.test.forks}</forkCount>
  </properties>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-backup</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-etcdproto</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-text</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-formats</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-kube</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-certs</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-picocli</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-reader</artifactId></dependency>
    <dependency><groupId>org.jline</groupId><artifactId>jline-terminal-ffm</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-core</artifactId></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId></dependency>
    <dependency><groupId>io.github.java-diff-utils</groupId><artifactId>java-diff-utils</artifactId></dependency>
    <!-- For the compressed values of a backup. -->
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-lz4</artifactId><scope>runtime</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-zstd</artifactId><scope>runtime</scope></dependency>
    <!-- Last on the class path, so that no other class is looked for in its many jars. -->
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-s3</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-grpc</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-etcd</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory><filtering>true</filtering><includes><include>**/version.txt</include></includes></resource>
      <resource><directory>src/main/resources</directory><excludes><exclude>**/version.txt</exclude></excludes></resource>
    </resources>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifest><addClasspath>true</addClasspath><mainClass>dev.longboat.cli.LbClient</mainClass></manifest></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The server in memory. A build that skips the tests makes no jar of them. -->
      <id>with-tests</id>
      <activation><property><name>!maven.test.skip</name></property></activation>
      <dependencies>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId><version>${project.version}</version><type>test-jar</type><scope>test</scope></dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
