<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{24} %msg%n%ex</pattern>
    </encoder>
  </appender>
  <logger name="io.registrar.leader" level="INFO"/>
  <logger name="io.registrar.internal.elector" level="INFO"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
