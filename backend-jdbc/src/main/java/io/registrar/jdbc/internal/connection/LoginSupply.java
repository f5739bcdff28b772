package io.registrar.jdbc.internal.connection;

import io.registrar.internal.base.message.DeduplicatedWarning;
import io.registrar.internal.base.thread.Daemons;
import io.registrar.spi.support.Deadline;
import java.net.PasswordAuthentication;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Properties;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks an embedder's supplier on a thread of its own, so that it cannot outlast a timeout. */
public final class LoginSupply {
  private static final Logger LOG = LoggerFactory.getLogger(LoginSupply.class);

  private final Callable<PasswordAuthentication> supplier;
  private final DeduplicatedWarning warning = new DeduplicatedWarning(LOG);

  public LoginSupply(Callable<PasswordAuthentication> supplier) {
    this.supplier = supplier;
  }

  /** Sets the driver's properties for what the supplier has given. */
  void addTo(Properties credentials, Deadline deadline) throws SQLException {
    PasswordAuthentication login = get(deadline);
    if (login.getUserName() != null && !login.getUserName().isEmpty()) {
      credentials.setProperty("user", login.getUserName());
    }
    if (login.getPassword().length > 0) {
      credentials.setProperty("password", new String(login.getPassword()));
    }
  }

  /** A failure counts as an outage, since the service that issues tokens may come back. */
  private PasswordAuthentication get(Deadline deadline) throws SQLException {
    FutureTask<PasswordAuthentication> asked =
        new FutureTask<>(() -> Objects.requireNonNull(supplier.call(), "it returned null"));
    Thread thread = Daemons.start("registrar-jdbc-password", asked);
    try {
      PasswordAuthentication login = asked.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
      warning.ended("the password supplier works again");
      return login;
    } catch (ExecutionException e) {
      warning.warn("the password supplier has failed", Objects.requireNonNullElse(e.getCause(), e));
      throw new SQLException("the password supplier failed: " + e.getCause(), "08001", e);
    } catch (TimeoutException e) {
      String late = "the password supplier did not answer in time";
      warning.warn(late, Daemons.whereIs(thread, deadline.length().toSeconds()));
      throw new SQLException(late, "08001");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while waiting for the password supplier", "08001", e);
    } finally {
      asked.cancel(true);
    }
  }
}
