<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} [%thread] %-5level %logger{1} - %msg%n</pattern></encoder>
  </appender>
  <root level="WARN"><appender-ref ref="console"/></root>
  <!-- Tests break stores on purpose, hundreds of times. -->
  <logger name="io.ozone.kv.buffer.Failure" level="OFF"/>
</configuration>
