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

  <artifactId>thalweg-webjar</artifactId>
  <name>Thalweg: webjar</name>
  <description>The npm package as a WebJar, for pages without npm and without a bundler.</description>

  <properties>
    <thalweg.module>dev.thalweg.webjar</thalweg.module>
    <thalweg.phase.programs>none</thalweg.phase.programs>
    <!-- Without browser programs, the jar is empty. -->
    <maven.install.skip>${thalweg.web.skip}</maven.install.skip>
    <maven.deploy.skip>${thalweg.web.skip}</maven.deploy.skip>
    <maven.source.skip>true</maven.source.skip>
    <maven.javadoc.skip>true</maven.javadoc.skip>
    <thalweg.webjar.tolerated>0</thalweg.webjar.tolerated>
  </properties>

  <dependencies>
    <dependency>
      <!-- Only for the build order: it builds the npm package. -->
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-browser</artifactId>
      <scope>provided</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>files</id>
            <phase>process-resources</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${thalweg.web.skip}</skip>
              <executable>${project.basedir}/build</executable>
              <arguments>
                <argument>${project.build.outputDirectory}/META-INF/resources/webjars/thalweg</argument>
              </arguments>
              <successCodes>
                <successCode>0</successCode>
                <successCode>${thalweg.webjar.tolerated}</successCode>
              </successCodes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Without npm, the test that needs the files is skipped. -->
      <id>interop</id>
      <properties>
        <thalweg.webjar.tolerated>69</thalweg.webjar.tolerated>
      </properties>
    </profile>
    <profile>
      <!-- Maven Central requires these two jars, also of an artifact without Java. -->
      <id>release</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-jar-plugin</artifactId>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>sources</classifier>
                  <classesDirectory>${project.basedir}</classesDirectory>
                  <includes>
                    <include>build</include>
                    <include>*.ts</include>
                  </includes>
                </configuration>
              </execution>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
                <configuration>
                  <classifier>javadoc</classifier>
                  <classesDirectory>${maven.multiModuleProjectDirectory}/docs</classesDirectory>
                  <includes>
                    <include>webjar.md</include>
                  </includes>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
