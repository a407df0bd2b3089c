package dev.garrison.runner.process;

/** Gives the lines of a service's log their time, after the level with which all lines begin. */
public final class LogTimes {
  private LogTimes() {}

  /**
   * Called by a program's entry point, before anything logs.
   *
   * @param service the default, which {@code -Dgarrison.log.times=true} or {@code false} overrides
   */
  public static void choose(boolean service) {
    if (Boolean.parseBoolean(System.getProperty("garrison.log.times", Boolean.toString(service)))) {
      System.setProperty("garrison.log.prefix", "%d{yyyy-MM-dd'T'HH:mm:ss'Z'}{UTC} ");
    }
  }
}
