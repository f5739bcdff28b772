package io.registrar.log;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import org.slf4j.LoggerFactory;

/** Keeps what is written to either log, ours and the JDK's, until it is closed. */
public final class LogCapture extends Handler implements AutoCloseable {
  public final Queue<String> lines = new ConcurrentLinkedQueue<>();
  public final Queue<String> stacks = new ConcurrentLinkedQueue<>();

  private final Logger ours;
  private final java.util.logging.Logger jdks;
  private final AppenderBase<ILoggingEvent> appender =
      new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
          lines.add(event.getFormattedMessage());
          if (event.getThrowableProxy() != null) {
            stacks.add(
                event.getLoggerName()
                    + " "
                    + event.getFormattedMessage()
                    + ": "
                    + event.getThrowableProxy().getClassName()
                    + " "
                    + event.getThrowableProxy().getMessage());
          }
        }
      };

  /** Listens to this logger and those below it; to all, if the name is empty. */
  public LogCapture(String name) {
    ours = (Logger) LoggerFactory.getLogger(name.isEmpty() ? Logger.ROOT_LOGGER_NAME : name);
    jdks = java.util.logging.Logger.getLogger(name);
    appender.setContext(ours.getLoggerContext());
    appender.start();
    ours.addAppender(appender);
    jdks.addHandler(this);
  }

  @Override
  public void publish(LogRecord entry) {
    lines.add(entry.getMessage());
    if (entry.getThrown() != null) {
      stacks.add(entry.getLoggerName() + " " + entry.getMessage() + ": " + entry.getThrown());
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    jdks.removeHandler(this);
    ours.detachAppender(appender);
    appender.stop();
  }
}
