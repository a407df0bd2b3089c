package dev.garrison.deploy.spark;

import com.google.common.base.Ascii;
import java.net.URI;
import java.util.function.Consumer;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.Marker;
import org.apache.logging.log4j.message.Message;
import org.apache.logging.log4j.message.MessageFactory;
import org.apache.logging.log4j.simple.SimpleLogger;
import org.apache.logging.log4j.simple.SimpleLoggerContext;
import org.apache.logging.log4j.simple.SimpleLoggerContextFactory;
import org.apache.logging.log4j.spi.ExtendedLogger;
import org.apache.logging.log4j.spi.LoggerContext;
import org.apache.logging.log4j.util.PropertiesUtil;

/**
 * Hands Garrison's log lines to a consumer. Log4j's own context would read Spark's configuration,
 * and open its files a second time. Thread-safe.
 */
final class RoutedLog extends SimpleLoggerContextFactory {
  private final LoggerContext context;

  /** Takes the consumer of lines like {@code warn: text}. */
  RoutedLog(Consumer<String> lines) {
    ExtendedLogger logger = new LineLogger(lines);
    context =
        new SimpleLoggerContext() {
          @Override
          public ExtendedLogger getLogger(String name, MessageFactory messages) {
            return logger;
          }

          @Override
          public ExtendedLogger getLogger(String name) {
            return logger;
          }
        };
  }

  @Override
  public LoggerContext getContext(
      String caller, ClassLoader loader, Object external, boolean current) {
    return context;
  }

  @Override
  public LoggerContext getContext(
      String caller,
      ClassLoader loader,
      Object external,
      boolean current,
      URI configuration,
      String name) {
    return context;
  }

  private static final class LineLogger extends SimpleLogger {
    private static final long serialVersionUID = 1L;
    private final transient Consumer<String> lines;

    LineLogger(Consumer<String> lines) {
      super(
          "garrison",
          Level.INFO,
          false,
          false,
          false,
          false,
          null,
          null,
          PropertiesUtil.getProperties(),
          System.err);
      this.lines = lines;
    }

    @Override
    public void logMessage(
        String caller, Level level, Marker marker, Message message, Throwable cause) {
      lines.accept(Ascii.toLowerCase(level.name()) + ": " + message.getFormattedMessage());
    }
  }
}
