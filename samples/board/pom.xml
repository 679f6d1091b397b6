<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.springframework.boot</groupId>
    <artifactId>spring-boot-starter-parent</artifactId>
    <version>4.2.1</version>
    <relativePath/>
  </parent>

  <groupId>org.example</groupId>
  <artifactId>board</artifactId>
  <version>1</version>

  <properties>
    <java.version>25</java.version>
    <thalweg.version>0.3.0-SNAPSHOT</thalweg.version>
    <!-- Spring Boot's H2 2.5.252 can lose committed rows if the application is killed. -->
    <h2.version>2.6.260</h2.version>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-spring-boot-starter</artifactId>
      <version>${thalweg.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.thalweg</groupId>
      <artifactId>thalweg-richtext</artifactId>
      <version>${thalweg.version}</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter-jdbc</artifactId>
    </dependency>
    <dependency>
      <groupId>com.h2database</groupId>
      <artifactId>h2</artifactId>
      <scope>runtime</scope>
    </dependency>
  </dependencies>

  <build>
    <finalName>board</finalName>
    <plugins>
      <plugin>
        <!-- Generates the schema of the page from the records of the backend. -->
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>exec-maven-plugin</artifactId>
        <version>3.8.1</version>
        <executions>
          <execution>
            <phase>process-classes</phase>
            <goals>
              <goal>java</goal>
            </goals>
            <configuration>
              <mainClass>dev.thalweg.jvm.TypeScriptSchema</mainClass>
              <arguments>
                <argument>org.example.board.BoardDocuments.TYPE</argument>
                <argument>${project.basedir}/page/schema.ts</argument>
                <argument>thalweg/app</argument>
              </arguments>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.springframework.boot</groupId>
        <artifactId>spring-boot-maven-plugin</artifactId>
      </plugin>
    </plugins>
  </build>
</project>
