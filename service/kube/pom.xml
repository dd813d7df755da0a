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
  <artifactId>longboat-kube</artifactId>
  <name>Longboat kube</name>
  <description>Reads the objects that Kubernetes stores, and brings deleted ones back.</description>

  <dependencies>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-disk</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-api</artifactId></dependency>
    <dependency><groupId>dev.longboat</groupId><artifactId>longboat-etcdproto</artifactId></dependency>
    <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId></dependency>
    <dependency><groupId>tools.jackson.core</groupId><artifactId>jackson-databind</artifactId></dependency>
    <dependency><groupId>org.snakeyaml</groupId><artifactId>snakeyaml-engine</artifactId></dependency>
    <dependency>
      <!-- Only the build needs it, for its descriptors. -->
      <groupId>io.kubernetes</groupId>
      <artifactId>client-java-proto</artifactId>
      <version>28.0.0</version>
      <scope>provided</scope>
      <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource><directory>src/main/resources</directory></resource>
      <resource><directory>${project.build.directory}/generated-resources</directory></resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>schemas</id>
            <phase>generate-resources</phase>
            <goals><goal>exec</goal></goals>
            <configuration>
              <executable>${java.home}/bin/java</executable>
              <classpathScope>compile</classpathScope>
              <arguments>
                <argument>-XX:TieredStopAtLevel=1</argument>
                <argument>--sun-misc-unsafe-memory-access=allow</argument>
                <argument>-cp</argument>
                <classpath/>
                <argument>src/build/java/dev/longboat/kube/SchemaExport.java</argument>
                <argument>${project.build.directory}/generated-resources/dev/longboat/kube/schemas.binpb</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
