<configuration>
  <appender name="out" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{20} %msg%n</pattern></encoder>
  </appender>
  <logger name="io.ozone" level="WARN"/>
  <!-- A line for each call that fails. -->
  <logger name="io.ozone.audit" level="OFF"/>
  <root level="ERROR"><appender-ref ref="out"/></root>
</configuration>
