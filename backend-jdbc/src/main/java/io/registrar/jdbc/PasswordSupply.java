package io.registrar.jdbc;

import io.registrar.internal.Daemons;
import io.registrar.spi.support.Deadline;
import java.sql.SQLException;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Asks an embedder's supplier on a thread of its own, so that it cannot outlast a timeout. */
record PasswordSupply(Supplier<String> supplier) {
  /** A failure counts as an outage, since the service that issues tokens may come back. */
  String get(Deadline deadline) throws SQLException {
    FutureTask<String> asked =
        new FutureTask<>(() -> Objects.requireNonNull(supplier.get(), "it returned null"));
    Daemons.start("registrar-jdbc-password", asked);
    try {
      return asked.get(deadline.left().toNanos(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw new SQLException("the password supplier failed: " + e.getCause(), "08001", e);
    } catch (TimeoutException e) {
      throw new SQLException("the password supplier did not answer in time", "08001", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SQLException("interrupted while waiting for the password supplier", "08001", e);
    } finally {
      asked.cancel(true);
    }
  }
}
