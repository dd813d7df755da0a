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
  <artifactId>longboat-races</artifactId>
  <name>Longboat races</name>
  <description>What threads share, under Lincheck and jcstress. Tests only: nothing depends on it.</description>

  <dependencyManagement>
    <dependencies>
      <!-- Where what Lincheck uses disagrees about what it uses. -->
      <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-stdlib</artifactId><version>${kotlin.version}</version></dependency>
      <dependency><groupId>org.jetbrains.kotlin</groupId><artifactId>kotlin-reflect</artifactId><version>${kotlin.version}</version></dependency>
      <dependency><groupId>org.jetbrains</groupId><artifactId>annotations</artifactId><version>26.1.0</version></dependency>
      <dependency><groupId>net.bytebuddy</groupId><artifactId>byte-buddy</artifactId><version>${bytebuddy.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <properties>
    <lincheck.version>3.7</lincheck.version>
    <jcstress.version>0.16</jcstress.version>
    <kotlin.version>2.5.0</kotlin.version>
    <bytebuddy.version>1.18.18</bytebuddy.version>
  </properties>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-disk</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-journal</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-table</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-calls</artifactId><scope>test</scope></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.jetbrains.lincheck</groupId><artifactId>lincheck</artifactId><version>${lincheck.version}</version><scope>test</scope></dependency>
    <dependency><groupId>org.openjdk.jcstress</groupId><artifactId>jcstress-core</artifactId><version>${jcstress.version}</version><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <configuration>
          <proc>full</proc>
          <annotationProcessorPaths>
            <path><groupId>org.openjdk.jcstress</groupId><artifactId>jcstress-core</artifactId><version>${jcstress.version}</version></path>
          </annotationProcessorPaths>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- make lint only compiles and checks these. They take minutes: make races. -->
          <excludes><exclude>**/*</exclude></excludes>
          <!-- Lincheck rewrites classes as they are loaded, the JDK's among them. -->
          <argLine>${longboat.test.args} -XX:TieredStopAtLevel=1 -XX:+EnableDynamicAgentLoading -Djdk.attach.allowAttachSelf=true
            --add-exports java.base/jdk.internal.util=ALL-UNNAMED
            --add-opens java.base/java.lang=ALL-UNNAMED
            --add-opens java.base/java.util=ALL-UNNAMED
            --add-opens java.base/jdk.internal.misc=ALL-UNNAMED</argLine>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
