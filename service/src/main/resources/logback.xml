<configuration>
  <conversionRule conversionWord="entry" class="dev.thalweg.service.internal.operations.TextEntry"/>
  <appender name="stderr" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level %logger{20} %entry</pattern>
    </encoder>
  </appender>
  <!-- It does not follow the root, which the setting log-level changes. -->
  <logger name="audit" level="INFO"/>
  <logger name="com.password4j" level="ERROR"/>
  <logger name="com.zaxxer.hikari" level="WARN"/>
  <logger name="org.flywaydb" level="WARN"/>
  <root level="INFO">
    <appender-ref ref="stderr"/>
  </root>
</configuration>
