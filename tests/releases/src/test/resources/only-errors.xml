<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{24} %msg%n%ex</pattern>
    </encoder>
  </appender>
  <root level="ERROR">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
