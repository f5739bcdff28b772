package io.registrar.jdbc.internal.connection;

import io.registrar.jdbc.internal.DatabaseAddress;
import io.registrar.jdbc.internal.Dialect;
import io.registrar.jdbc.internal.SqlFailures;
import io.registrar.jdbc.internal.UnfitServerException;
import java.sql.SQLException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Records why each host was unusable during one search. Not thread-safe. */
final class HostFailures {
  private final Map<DatabaseAddress, SQLException> failures = new LinkedHashMap<>();
  private final Dialect dialect;

  /** Every host counts as timed out until it responds. */
  HostFailures(List<DatabaseAddress> hosts) {
    dialect = hosts.get(0).dialect();
    hosts.forEach(host -> failures.put(host, new SQLException("no answer in time", "08001")));
  }

  void put(DatabaseAddress host, SQLException failure) {
    failures.put(host, failure);
  }

  /** Clears the failure of a host that looks usable so far. */
  void remove(DatabaseAddress host) {
    failures.remove(host);
  }

  /** Combines all failures into one, of the kind most likely to be transient. */
  SQLException all() {
    String why =
        failures.entrySet().stream()
            .map(failure -> failure.getKey() + ": " + SqlFailures.reason(failure.getValue()))
            .collect(Collectors.joining("; "));
    SQLException kind =
        failures.values().stream().max(Comparator.comparing(this::retryRank)).orElseThrow();
    return kind instanceof UnfitServerException unfit
        ? new UnfitServerException(unfit.reason(), why)
        : new SQLException("no host can be used: " + why, kind.getSQLState(), kind.getErrorCode());
  }

  private int retryRank(SQLException failure) {
    if (failure instanceof UnfitServerException unfit) {
      return unfit.reason() == UnfitServerException.Reason.REPLACED
          ? 2
          : unfit.isTransient() ? 1 : 0;
    }
    return SqlFailures.isOutage(dialect, failure) ? 3 : 0;
  }
}
