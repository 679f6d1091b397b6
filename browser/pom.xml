<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.thalweg</groupId>
    <artifactId>thalweg</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>

  <artifactId>thalweg-browser</artifactId>
  <name>Thalweg: browser</name>
  <description>The library for JavaScript programs: platform bindings and the ES module.</description>

  <properties>
    <thalweg.module>dev.thalweg.browser</thalweg.module>
    <thalweg.classpath.scope>compile</thalweg.classpath.scope>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-core</artifactId>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-classlib</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-extension-spi</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-jso</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-jso-apis</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-tooling</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.junit.jupiter</groupId>
      <artifactId>junit-jupiter</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.assertj</groupId>
      <artifactId>assertj-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <!-- What the npm package has beside the compiled programs. -->
            <id>module</id>
            <phase>process-resources</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/module</outputDirectory>
              <resources>
                <resource>
                  <directory>module</directory>
                </resource>
                <resource>
                  <directory>${maven.multiModuleProjectDirectory}</directory>
                  <includes>
                    <include>LICENSE</include>
                  </includes>
                </resource>
              </resources>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- The manifest of the npm package. The one of the repository serves installations from a git URL, so it has
                 longer paths and a script that builds the package. -->
            <id>manifest</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="${maven.multiModuleProjectDirectory}/package.json" todir="${project.build.directory}/module"
                      encoding="UTF-8">
                  <filterchain>
                    <tokenfilter>
                      <filetokenizer/>
                      <replacestring from="./browser/target/module/" to="./"/>
                      <replacestring from='"browser/target/module"' to='"NOTICE", "*.js", "*.js.map", "*.d.ts", "*.wasm", "*/*.js", "*/*.d.ts", "elements", "forms"'/>
                      <replaceregex pattern='"scripts": \{[^}]*\},\s*' replace=""/>
                    </tokenfilter>
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <executions>
          <execution>
            <!-- The subpaths that are written in TypeScript, if npm is available. -->
            <id>integrations</id>
            <phase>${thalweg.phase.integrations}</phase>
            <goals>
              <goal>exec</goal>
            </goals>
            <configuration>
              <skip>${thalweg.web.skip}</skip>
              <executable>${maven.multiModuleProjectDirectory}/integrations/js/build</executable>
              <arguments>
                <argument>${project.build.directory}/module</argument>
              </arguments>
              <successCodes>
                <successCode>0</successCode>
                <successCode>69</successCode>
              </successCodes>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
