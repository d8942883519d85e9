<!-- Used by the command line only: Main names it. Embedders keep their own configuration. -->
<configuration>
  <statusListener class="ch.qos.logback.core.status.NopStatusListener"/>
  <appender name="TEXT" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder>
      <!-- Strangers choose names that stand in messages: none begins a line of its own, or steers a
           terminal. In an exception a line break stays before what belongs to its stack trace. -->
      <pattern>%d{yyyy-MM-dd HH:mm:ss.SSS} %-5level %logger{0} - %replace(%msg){'[\x00-\x08\x0a-\x1f\x7f-\x9f\u2028\u2029]','?'}%n%replace(%ex{12}){'[\x00-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f\u2028\u2029]|[\r\n]+(?![\r\n]|\t|Caused by: |Wrapped by: |\z)','?'}</pattern>
    </encoder>
  </appender>
  <appender name="JSON" class="ch.qos.logback.core.ConsoleAppender">
    <target>System.err</target>
    <encoder class="ch.qos.logback.classic.encoder.JsonEncoder">
      <withSequenceNumber>false</withSequenceNumber>
      <withNanoseconds>false</withNanoseconds>
      <withContext>false</withContext>
      <withMessage>false</withMessage>
      <withArguments>false</withArguments>
      <withFormattedMessage>true</withFormattedMessage>
    </encoder>
  </appender>
  <!-- The engine reports every lost connection and election at length; what matters is logged by us. -->
  <logger name="com.alipay" level="${lockstep.log.level.engine:-ERROR}"/>
  <logger name="com.alipay.remoting" level="OFF"/>
  <logger name="com.alipay.sofa.jraft.rpc" level="OFF"/>
  <!-- Several lines each second for a member that is gone; FollowerOutages has one. -->
  <logger name="com.alipay.sofa.jraft.core.ReplicatorGroupImpl" level="OFF"/>
  <logger name="com.alipay.sofa.jraft.core.Replicator" level="${lockstep.log.level.engine:-OFF}"/>
  <logger name="io.netty" level="WARN"/>
  <!-- Its parser and validator tell each statement, in many words. -->
  <logger name="org.apache.calcite" level="WARN"/>
  <logger name="lockstep.slow" level="${lockstep.log.level.slow:-INHERITED}"/>
  <root level="${lockstep.log.level:-INFO}">
    <appender-ref ref="${lockstep.log:-TEXT}"/>
  </root>
</configuration>
