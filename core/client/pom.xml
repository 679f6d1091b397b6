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

  <artifactId>thalweg-client</artifactId>
  <name>Thalweg: client</name>
  <description>The client of service documents: container, schema, presence, undo.</description>

  <properties>
    <thalweg.module>dev.thalweg.client</thalweg.module>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-dds</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-replication</artifactId>
    </dependency>
    <dependency>
      <groupId>org.jspecify</groupId>
      <artifactId>jspecify</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-fakes</artifactId>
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

  <profiles>
    <profile>
      <!-- Mutation testing of trees, whose tests need a container; see tools/testkit/README.md. -->
      <id>deep</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <executions>
              <execution>
                <phase>verify</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
            <configuration>
              <crossModule>true</crossModule>
              <targetClasses>
                <param>dev.thalweg.dds.tree.*</param>
              </targetClasses>
              <!-- Each surviving mutant runs all tests that reach it, so the long ones are left out. -->
              <targetTests>
                <param>dev.thalweg.container.*Tree*Test</param>
                <param>dev.thalweg.container.OverwrittenUndoTest</param>
                <param>dev.thalweg.container.RejectedRemovalTest</param>
                <param>dev.thalweg.container.RejectionTest</param>
                <param>dev.thalweg.container.ReturnedWorkTest</param>
                <param>dev.thalweg.rules.ChangesTest</param>
              </targetTests>
              <jvmArgs>
                <jvmArg>-Dthalweg.tree.seeds=2</jvmArg>
              </jvmArgs>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
