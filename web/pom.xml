<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 https://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>dev.thalweg</groupId>
    <artifactId>thalweg</artifactId>
    <version>0.3.0-SNAPSHOT</version>
  </parent>

  <artifactId>thalweg-web</artifactId>
  <name>Thalweg: web</name>
  <description>The demo page.</description>

  <properties>
    <thalweg.module>dev.thalweg.web</thalweg.module>
    <thalweg.classpath.scope>compile</thalweg.classpath.scope>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-browser</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-testkit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-classlib</artifactId>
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
            <id>static</id>
            <phase>process-resources</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/site</outputDirectory>
              <resources>
                <resource>
                  <directory>static</directory>
                  <excludes>
                    <exclude>rig/**</exclude>
                    <exclude>local/**</exclude>
                  </excludes>
                </resource>
              </resources>
            </configuration>
          </execution>
          <execution>
            <!-- The ES module is part of the site; scripts of users rely on this location. -->
            <id>module</id>
            <phase>process-classes</phase>
            <goals>
              <goal>copy-resources</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/module</outputDirectory>
              <resources>
                <resource>
                  <directory>../browser/target/module</directory>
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
            <!-- Combines the style sheets of the demo, so that a page loads one file. -->
            <id>rig.css</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <concat destfile="${project.build.directory}/site/rig.css" encoding="UTF-8" outputencoding="UTF-8" fixlastline="true" eol="unix">
                  <filelist dir="static/rig" files="base.css"/>
                  <sort>
                    <fileset dir="static/rig" includes="*.css" excludes="base.css"/>
                  </sort>
                </concat>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Combines the style sheets of the local-first panels. -->
            <id>local.css</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <concat destfile="${project.build.directory}/site/local.css" encoding="UTF-8" outputencoding="UTF-8" fixlastline="true" eol="unix">
                  <filelist dir="static/local" files="base.css"/>
                  <sort>
                    <fileset dir="static/local" includes="*.css" excludes="base.css"/>
                  </sort>
                </concat>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- CodeMirror and Tiptap for the text panels, if npm is available. -->
            <id>editors</id>
            <phase>${thalweg.phase.codemirror}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <skip>${thalweg.web.skip}</skip>
              <target>
                <exec executable="${project.basedir}/editors/bundle" failonerror="true">
                  <arg value="${project.build.directory}/site/editors"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Fluid's own client, which the demo page loads on request, if npm is available. -->
            <id>stock</id>
            <phase>${thalweg.phase.stock}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <exec executable="${maven.multiModuleProjectDirectory}/tools/scripts/stock-client" failonerror="true">
                  <arg value="${project.build.directory}/site/stock"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The documentation site, if npm is available. -->
            <id>docs</id>
            <phase>${thalweg.phase.docs}</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <exec executable="${maven.multiModuleProjectDirectory}/docs/build" failonerror="true">
                  <arg value="${project.build.directory}/site/docs"/>
                </exec>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- The sources of the tests in static/proven.json, for the links in the table. -->
            <id>proven</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy todir="${project.build.directory}/site/proven">
                  <fileset dir="${maven.multiModuleProjectDirectory}/tools/testkit-tests/src/test/java" includes="**/*Test.java">
                    <contains text="Evidence.record("/>
                  </fileset>
                  <regexpmapper from="([^/]+)\.java$$" to="\1.java.txt" handledirsep="true"/>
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
      </plugin>
    </plugins>
  </build>
</project>
