<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{24} %msg%n%ex</pattern>
    </encoder>
  </appender>
  <logger name="io.registrar.internal.GarbledPaths" level="WARN"/>
  <!-- Engines log heavily under injected faults. -->
  <root level="ERROR">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
