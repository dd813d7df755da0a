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
  <artifactId>longboat-tidy</artifactId>
  <name>Longboat tidy</name>
  <description>The rules for code and docs, as tests.</description>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration><skipIfEmpty>true</skipIfEmpty></configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- In make test, this module runs last and alone. -->
      <id>both-cores</id>
      <activation><property><name>longboat.javaOnly</name></property></activation>
      <properties><forkCount>2</forkCount></properties>
    </profile>
    <profile>
      <id>all-rules</id>
      <activation><property><name>!longboat.textOnly</name></property></activation>
      <dependencies>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-engine</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-journal</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-api</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-rows</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-manifest</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-upgrade</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-optimistic</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-backup</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-table</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-disk</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-lz4</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-raft</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-zstd</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-grpc</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-classic</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-web</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-client</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-cli</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-server</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-rig</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-bench</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-examples</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-dist</artifactId><version>${project.version}</version><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-testkit</artifactId><scope>test</scope></dependency>
        <dependency><groupId>dev.longboat</groupId><artifactId>longboat-proto</artifactId><scope>test</scope></dependency>
        <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><scope>test</scope></dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- For make test-docs: the rules that only read text, and so need no other module. -->
      <id>text-rules</id>
      <activation><property><name>longboat.textOnly</name></property></activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-compiler-plugin</artifactId>
            <configuration>
              <testIncludes>
                <include>**/BuildTest.java</include>
                <include>**/DocsTest.java</include>
                <include>**/NamedVerbsTest.java</include>
                <include>**/PagesTest.java</include>
                <include>**/TextTest.java</include>
                <include>**/TranscriptsTest.java</include>
              </testIncludes>
            </configuration>
          </plugin>
        </plugins>
        <directory>${project.basedir}/target/text-rules</directory>
      </build>
    </profile>
  </profiles>
</project>
