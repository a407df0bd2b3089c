<?xml version="1.0" encoding="UTF-8"?>
<Configuration status="WARN">
  <!-- The short form reads its data before the run does, and only the run should log the notes -->
  <ThreadContextMapFilter onMatch="DENY" onMismatch="NEUTRAL">
    <KeyValuePair key="garrison.quiet" value="true"/>
  </ThreadContextMapFilter>
  <Appenders>
    <Console name="stderr" target="SYSTEM_ERR" follow="true">
      <PatternLayout pattern="%level{lowerCase=true}: ${sys:garrison.log.prefix:-}%msg{nolookups}%n%throwable{0}"/>
    </Console>
  </Appenders>
  <Loggers>
    <Root level="${sys:garrison.log:-info}">
      <AppenderRef ref="stderr"/>
    </Root>
  </Loggers>
</Configuration>
