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

  <artifactId>thalweg-testkit-tests</artifactId>
  <name>Thalweg: testkit-tests</name>
  <description>Tests of core with the testkit, in a module that no other one has to wait for.</description>

  <properties>
    <maven.deploy.skip>true</maven.deploy.skip>
    <maven.install.skip>true</maven.install.skip>
    <thalweg.module>dev.thalweg.testkit.tests</thalweg.module>
    <thalweg.test.forks>2</thalweg.test.forks>
    <!-- How many random scripts each test plays; more in the profile deep. -->
    <thalweg.cases>30</thalweg.cases>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-testkit</artifactId>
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
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <systemPropertyVariables>
            <thalweg.cases>${thalweg.cases}</thalweg.cases>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <skipIfEmpty>true</skipIfEmpty>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- The build ends with tests that mostly wait. These compute, and use the time that the others leave. -->
      <id>low-priority</id>
      <activation>
        <os>
          <family>unix</family>
        </os>
      </activation>
      <build>
        <plugins>
          <plugin>
            <groupId>org.apache.maven.plugins</groupId>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <jvm>${maven.multiModuleProjectDirectory}/tools/scripts/low-priority/bin/java</jvm>
              <environmentVariables>
                <THALWEG_MAVEN_JDK>${java.home}</THALWEG_MAVEN_JDK>
              </environmentVariables>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Mutation tests of the lattices in core. The laws that kill the mutants are in this module; the lattices' own tests run, too. -->
      <id>deep</id>
      <properties>
        <thalweg.cases>100000</thalweg.cases>
      </properties>
      <!-- PIT mutates only the modules that are named directly. -->
      <dependencies>
        <dependency>
          <groupId>dev.thalweg</groupId>
          <artifactId>thalweg-base</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>dev.thalweg</groupId>
          <artifactId>thalweg-crdt</artifactId>
          <version>${project.version}</version>
          <scope>test</scope>
        </dependency>
      </dependencies>
      <build>
        <plugins>
          <plugin>
            <groupId>org.pitest</groupId>
            <artifactId>pitest-maven</artifactId>
            <configuration>
              <crossModule>true</crossModule>
              <targetClasses>
                <param>dev.thalweg.crdt.*</param>
                <param>dev.thalweg.json.CompactJson*</param>
              </targetClasses>
              <targetTests>
                <param>dev.thalweg.crdt.*Test</param>
                <param>dev.thalweg.json.CompactJsonTest</param>
                <param>dev.thalweg.testkit.laws.*Test</param>
              </targetTests>
              <additionalClasspathElements>
                <additionalClasspathElement>${maven.multiModuleProjectDirectory}/core/base/target/test-classes</additionalClasspathElement>
                <additionalClasspathElement>${maven.multiModuleProjectDirectory}/core/crdt/target/test-classes</additionalClasspathElement>
              </additionalClasspathElements>
              <!-- A mutant that survives this number of cases needs attention. -->
              <jvmArgs>
                <jvmArg>-Dthalweg.cases=60</jvmArg>
                <jvmArg>-Dthalweg.root=${maven.multiModuleProjectDirectory}</jvmArg>
                <jvmArg>-Dthalweg.kept=tools/testkit-tests/target/kept</jvmArg>
              </jvmArgs>
              <timeoutConstant>20000</timeoutConstant>
              <mutationThreshold>85</mutationThreshold>
            </configuration>
            <executions>
              <execution>
                <id>lattices</id>
                <phase>verify</phase>
                <goals>
                  <goal>mutationCoverage</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
