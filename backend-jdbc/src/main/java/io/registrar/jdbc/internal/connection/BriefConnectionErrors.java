package io.registrar.jdbc.internal.connection;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.SQLExceptionOverride;
import java.sql.SQLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops the driver's stack from the error of a broken connection. The pool logs each such error,
 * and an outage breaks about one connection a second. The messages stay, and so does the stack of
 * the storage's exception that wraps the error.
 */
final class BriefConnectionErrors implements SQLExceptionOverride {
  private static final Logger LOG = LoggerFactory.getLogger(BriefConnectionErrors.class);
  private static final String CONNECTION_EXCEPTION = "08";

  /** Not by the class's name, because the pool's class loader may not see ours. */
  static void applyTo(HikariConfig config) {
    try {
      config.setExceptionOverride(new BriefConnectionErrors());
    } catch (NoSuchMethodError e) {
      LOG.debug("this version of HikariCP logs a stack for each broken connection", e);
    }
  }

  @java.lang.Override
  public SQLExceptionOverride.Override adjudicate(SQLException error) {
    String state = error.getSQLState();
    if (state != null && state.startsWith(CONNECTION_EXCEPTION)) {
      error.setStackTrace(new StackTraceElement[0]);
      Throwable ofSocket = error.getCause();
      if (ofSocket != null) {
        ofSocket.setStackTrace(new StackTraceElement[0]);
      }
    }
    return SQLExceptionOverride.Override.CONTINUE_EVICT;
  }
}
