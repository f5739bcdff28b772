<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %logger{24} [%thread] %msg%n%ex</pattern>
    </encoder>
  </appender>
  <logger name="org.eclipse.jetty" level="WARN"/>
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <logger name="org.apache.curator" level="WARN"/>
  <logger name="org.apache.zookeeper" level="WARN"/>
  <!-- These errors are also thrown, and the master reports them itself. -->
  <logger name="io.javalin" level="OFF"/>
  <root level="INFO">
    <appender-ref ref="STDERR"/>
  </root>
</configuration>
