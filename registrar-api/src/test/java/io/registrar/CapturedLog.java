package io.registrar;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.slf4j.LoggerFactory;

/** Keeps what a logger and those below it write, until it is closed. Thread-safe. */
public final class CapturedLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final List<ILoggingEvent> events = new CopyOnWriteArrayList<>();
  private final Logger logger;

  public CapturedLog(String name) {
    logger = (Logger) LoggerFactory.getLogger(name);
    start();
    logger.addAppender(this);
  }

  /** Each message after its level, as in {@code WARN it is late}. */
  public List<String> lines() {
    return events.stream().map(it -> it.getLevel() + " " + it.getFormattedMessage()).toList();
  }

  /** The stacks of all that was logged with an exception. */
  public String stacks() {
    return events.stream()
        .map(it -> ThrowableProxyUtil.asString(it.getThrowableProxy()))
        .toList()
        .toString();
  }

  @Override
  protected void append(ILoggingEvent event) {
    events.add(event);
  }

  @Override
  public void close() {
    logger.detachAppender(this);
  }
}
