package dev.garrison.data.tables;

import java.io.StringWriter;
import java.util.List;
import org.apache.logging.log4j.Level;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.core.Appender;
import org.apache.logging.log4j.core.Logger;
import org.apache.logging.log4j.core.appender.WriterAppender;
import org.apache.logging.log4j.core.config.Configurator;

/** Keeps the warnings that are logged until it is closed. This module configures no log. */
public final class LoggedWarnings implements AutoCloseable {
  private final Logger root = (Logger) LogManager.getRootLogger();
  private final Level usual = root.getLevel();
  private final StringWriter text = new StringWriter();
  private final Appender appender =
      WriterAppender.newBuilder().setName("warnings").setTarget(text).build();

  public LoggedWarnings() {
    appender.start();
    root.addAppender(appender);
    Configurator.setRootLevel(Level.WARN);
  }

  public List<String> lines() {
    return text.toString().lines().toList();
  }

  @Override
  public void close() {
    Configurator.setRootLevel(usual);
    root.removeAppender(appender);
    appender.stop();
  }
}
