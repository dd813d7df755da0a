<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.longboat</groupId>
    <artifactId>longboat</artifactId>
    <version>2.0.0</version>
  </parent>
  <artifactId>longboat-examples</artifactId>
  <name>Longboat examples</name>
  <description>Programs to start from: the store in a process, in three of them, and through the client.</description>

  <properties>
    <junit4.version>4.13.2</junit4.version>
  </properties>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-quorum</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-s3</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-cli</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-server</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-rig</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><scope>test</scope></dependency>
    <dependency><groupId>com.google.guava</groupId><artifactId>guava-testlib</artifactId><scope>test</scope></dependency>
    <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>${junit4.version}</version><scope>test</scope></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <!-- Guava's suites need JUnit 4's classes. Where Surefire sees them among the dependencies, it ignores the tags. -->
        <configuration>
          <junitArtifactName>none:none</junitArtifactName>
          <classpathDependencyExcludes><exclude>junit:junit</exclude></classpathDependencyExcludes>
          <additionalClasspathDependencies>
            <dependency><groupId>junit</groupId><artifactId>junit</artifactId><version>${junit4.version}</version></dependency>
          </additionalClasspathDependencies>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
