<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{24} %msg%n%ex</pattern>
    </encoder>
  </appender>
  <!-- These tell the operator what the verb could not make safe, although it succeeds. -->
  <logger name="io.registrar.cli" level="WARN"/>
  <logger name="io.registrar.internal.base.disk" level="WARN"/>
  <logger name="io.registrar.internal.base.path.GarbledPaths" level="WARN"/>
  <logger name="io.registrar.internal.registrar.witness" level="WARN"/>
  <logger name="io.registrar.jdbc.internal.mysql.RecoveredLog" level="WARN"/>
  <!-- Engines log heavily under injected faults. -->
  <root level="ERROR">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
