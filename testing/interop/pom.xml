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
  <artifactId>longboat-interop</artifactId>
  <name>Longboat interop</name>
  <description>Longboat under real programs: the etcd API, also beside a real etcd, and the files for containers. Tests only: nothing depends on it.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-rig</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-etcdproto</artifactId><scope>test</scope></dependency>
    <dependency><groupId>io.grpc</groupId><artifactId>grpc-netty</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.dataformat</groupId><artifactId>jackson-dataformat-yaml</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- They need other programs, and take minutes: make test-etcd, make test-containers and make lab KIND=soak. -->
          <excludes><exclude>**/*SuiteTest.java</exclude><exclude>**/*DeploymentTest.java</exclude><exclude>**/SoakTest.java</exclude></excludes>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
