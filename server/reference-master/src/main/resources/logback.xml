<configuration>
  <appender name="STDERR" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="io.registrar.server.master.JournalEncoder">
      <pattern>%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX, UTC} %-5level %logger{24} [%thread] %msg%n%ex</pattern>
    </encoder>
  </appender>
  <!-- A leader must not wait, with its lease, for a hung disk or a pipe that nobody reads. -->
  <appender name="QUEUED" class="ch.qos.logback.classic.AsyncAppender">
    <filter class="io.registrar.server.master.ClientLogFilter"/>
    <queueSize>8192</queueSize>
    <discardingThreshold>0</discardingThreshold>
    <neverBlock>true</neverBlock>
    <maxFlushTime>2000</maxFlushTime>
    <appender-ref ref="STDERR"/>
  </appender>
  <logger name="org.eclipse.jetty" level="WARN"/>
  <logger name="com.zaxxer.hikari" level="ERROR"/>
  <logger name="org.apache.curator" level="WARN"/>
  <logger name="org.apache.zookeeper" level="WARN"/>
  <!-- These errors are also thrown, and the master reports them itself. -->
  <logger name="io.javalin" level="OFF"/>
  <root level="INFO">
    <appender-ref ref="QUEUED"/>
  </root>
</configuration>
