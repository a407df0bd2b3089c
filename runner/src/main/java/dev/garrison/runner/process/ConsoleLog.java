package dev.garrison.runner.process;

import java.util.stream.Stream;

/**
 * Selects the log format of Garrison's programs. Log4j does not find that file by itself, so an
 * application that embeds Garrison keeps its own.
 */
public final class ConsoleLog {
  private static final String PROPERTY = "log4j2.configurationFile";

  private ConsoleLog() {}

  /**
   * Does nothing if the user has configured Log4j. A program calls this before it creates any
   * logger.
   */
  public static void select() {
    if (System.getProperty(PROPERTY) == null
        && System.getProperty("log4j.configurationFile") == null
        && System.getenv("LOG4J_CONFIGURATION_FILE") == null
        && Stream.of("log4j2.xml", "log4j2.properties")
            .allMatch(name -> ConsoleLog.class.getResource("/" + name) == null)) {
      System.setProperty(PROPERTY, "classpath:garrison-log4j2.xml");
    }
  }

  /**
   * Gives the lines of a service's log their time, after the level with which all lines begin. A
   * program's entry point calls this before anything logs.
   *
   * @param service the default, which {@code -Dgarrison.log.times=true} or {@code false} overrides
   */
  public static void chooseTimes(boolean service) {
    if (Boolean.parseBoolean(System.getProperty("garrison.log.times", Boolean.toString(service)))) {
      System.setProperty("garrison.log.prefix", "%d{yyyy-MM-dd'T'HH:mm:ss'Z'}{UTC} ");
    }
  }
}
