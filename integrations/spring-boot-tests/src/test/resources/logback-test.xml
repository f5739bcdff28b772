<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %level %logger{0}: %msg%n%ex{12}</pattern></encoder>
  </appender>
  <!-- Many of the requests are meant to fail. -->
  <root level="${forwarding.log:-OFF}"><appender-ref ref="console"/></root>
</configuration>
