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
  <artifactId>longboat-alias</artifactId>
  <name>Longboat alias</name>
  <description>Keeps longboat.client, the module name of the client in the first releases, working.</description>

  <build>
    <outputDirectory>${project.build.directory}/modules/longboat.client</outputDirectory>
    <plugins>
      <plugin>
        <!-- The compiler plugin takes only one module at a time. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>descriptor</id>
            <phase>compile</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/javac</executable>
              <commandlineArgs>--release 21 --module-source-path src/modules --module longboat.client -d target/modules</commandlineArgs>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Maven Central wants both jars even where there is nothing to put into them. -->
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>sources</id>
                <goals><goal>jar</goal></goals>
                <configuration><classifier>sources</classifier><classesDirectory>src/placeholder</classesDirectory></configuration>
              </execution>
              <execution>
                <id>javadoc</id>
                <goals><goal>jar</goal></goals>
                <configuration><classifier>javadoc</classifier><classesDirectory>src/placeholder</classesDirectory></configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
