<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%-5level %logger{24} %msg%n%ex</pattern>
    </encoder>
  </appender>
  <!-- A master must not wait for a hung disk or a pipe that nobody reads. -->
  <appender name="QUEUED" class="ch.qos.logback.classic.AsyncAppender">
    <queueSize>8192</queueSize>
    <discardingThreshold>0</discardingThreshold>
    <neverBlock>true</neverBlock>
    <appender-ref ref="STDERR"/>
  </appender>
  <!-- It writes the queued lines when the program exits. -->
  <shutdownHook/>
  <logger name="io.registrar.leader" level="INFO"/>
  <logger name="io.registrar.internal.elector" level="INFO"/>
  <root level="WARN">
    <appender-ref ref="QUEUED"/>
  </root>
</configuration>
