<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %-5level %msg%n</pattern></encoder>
  </appender>
  <!-- DEBUG shows the logs of the nodes in ActorsTest. -->
  <logger name="hearsay.actors" level="INFO"/>
  <root level="WARN"><appender-ref ref="console"/></root>
</configuration>
