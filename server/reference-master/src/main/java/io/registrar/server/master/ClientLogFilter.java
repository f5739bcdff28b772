package io.registrar.server.master;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import io.registrar.spi.support.Deadline;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * [Internal] Lets each logger of ZooKeeper's client and of Curator write one warning a minute.
 * During an outage they log a stack for each attempt to connect. Only they know the cause of a
 * failed handshake, so they are not turned off.
 */
public final class ClientLogFilter extends Filter<ILoggingEvent> {
  private final Map<String, Deadline> quietUntil = new HashMap<>();

  @Override
  public synchronized FilterReply decide(ILoggingEvent event) {
    String logger = event.getLoggerName();
    if (!logger.startsWith("org.apache.zookeeper.") && !logger.startsWith("org.apache.curator.")) {
      return FilterReply.NEUTRAL;
    }
    Deadline quiet = quietUntil.get(logger);
    if (quiet != null && !quiet.hasPassed()) {
      return FilterReply.DENY;
    }
    quietUntil.put(logger, Deadline.after(Duration.ofMinutes(1)));
    return FilterReply.NEUTRAL;
  }
}
