<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.thalweg</groupId>
    <artifactId>thalweg</artifactId>
    <version>0.3.0-SNAPSHOT</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>thalweg-java-page</artifactId>
  <name>Thalweg: the guide's Java page</name>
  <description>The live panel of docs/java-page.md, compiled from its listings.</description>

  <properties>
    <maven.install.skip>true</maven.install.skip>
    <maven.deploy.skip>true</maven.deploy.skip>
    <thalweg.module>dev.thalweg.javapage</thalweg.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-teavm</artifactId>
    </dependency>
  </dependencies>

  <build>
    <sourceDirectory>target/listings</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>listings</id>
            <phase>generate-sources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <macrodef name="listing">
                  <attribute name="class"/>
                  <sequential>
                    <copy file="${maven.multiModuleProjectDirectory}/docs/java-page.md"
                          tofile="${project.build.sourceDirectory}/@{class}.java" encoding="UTF-8">
                      <filterchain>
                        <tokenfilter>
                          <filetokenizer/>
                          <replaceregex pattern=".*```java page([^`]*class @{class} [^`]*).*" flags="s" replace="\1"/>
                        </tokenfilter>
                      </filterchain>
                    </copy>
                  </sequential>
                </macrodef>
                <listing class="OrderPage"/>
                <listing class="ShopPage"/>
                <listing class="Preview"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.teavm</groupId>
        <artifactId>teavm-maven-plugin</artifactId>
        <version>${teavm.version}</version>
        <executions>
          <execution>
            <phase>${thalweg.phase.docs}</phase>
            <goals>
              <goal>compile</goal>
            </goals>
            <configuration>
              <mainClass>Preview</mainClass>
              <targetDirectory>${maven.multiModuleProjectDirectory}/web/target/site/java</targetDirectory>
              <optimizationLevel>ADVANCED</optimizationLevel>
              <jsModuleType>ES2015</jsModuleType>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
