package io.registrar.jdbc;

import java.sql.SQLException;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Why each of several hosts cannot be used, as far as one search has heard. For one thread. */
final class HostFailures {
  private final Map<DatabaseAddress, SQLException> failures = new LinkedHashMap<>();

  /** Until more is heard, none has answered. */
  HostFailures(List<DatabaseAddress> hosts) {
    hosts.forEach(host -> failures.put(host, new SQLException("no answer in time", "08001")));
  }

  void put(DatabaseAddress host, SQLException failure) {
    failures.put(host, failure);
  }

  /** The host can be used, as far as it goes. */
  void remove(DatabaseAddress host) {
    failures.remove(host);
  }

  /** One failure that tells of all, and is of the kind that gives the most hope. */
  SQLException all() {
    String why =
        failures.entrySet().stream()
            .map(failure -> failure.getKey() + ": " + SqlFailures.reason(failure.getValue()))
            .collect(Collectors.joining("; "));
    SQLException kind =
        failures.values().stream().max(Comparator.comparing(HostFailures::hope)).orElseThrow();
    return kind instanceof UnfitServerException unfit
        ? new UnfitServerException(unfit.reason(), why)
        : new SQLException("no host can be used: " + why, kind.getSQLState());
  }

  private static int hope(SQLException failure) {
    if (failure instanceof UnfitServerException unfit) {
      return unfit.reason() == UnfitServerException.Reason.REPLACED ? 2 : unfit.mayPass() ? 1 : 0;
    }
    return SqlFailures.isOutage(failure) ? 3 : 0;
  }
}
