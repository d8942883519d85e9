<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="CONSOLE" class="ch.qos.logback.core.ConsoleAppender">
    <encoder>
      <pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{24} - %msg%n%ex{8}</pattern>
    </encoder>
  </appender>
  <!-- The engine reports every lost connection at length, and tests lose many. -->
  <logger name="com.alipay" level="OFF"/>
  <logger name="org.apache.calcite" level="WARN"/>
  <root level="WARN">
    <appender-ref ref="CONSOLE"/>
  </root>
</configuration>
