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
  <artifactId>longboat-calls</artifactId>
  <name>Longboat calls</name>
  <description>What all protocols share: memory budgets, failures, limits and statistics.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-access</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-proto</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive><manifestEntries><Automatic-Module-Name>longboat.calls</Automatic-Module-Name></manifestEntries></archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
