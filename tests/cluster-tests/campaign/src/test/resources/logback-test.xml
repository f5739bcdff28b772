<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{HH:mm:ss.SSS,UTC} %-5level [%thread] %logger{0} %msg%n%ex{6}</pattern>
    </encoder>
  </appender>
  <logger name="io.registrar" level="INFO"/>
  <!-- As docs/zookeeper.md advises. -->
  <logger name="org.apache.zookeeper.ClientCnxn" level="OFF"/>
  <logger name="org.apache.zookeeper.client.StaticHostProvider" level="OFF"/>
  <logger name="org.apache.curator" level="OFF"/>
  <root level="WARN">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
