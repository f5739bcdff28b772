package io.registrar.cli;

import io.registrar.RegistrarOptions;
import io.registrar.record.MasterInfo;
import java.lang.reflect.Field;
import java.net.URI;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** How long a master with default settings may take for a request, by its own constants. */
final class MasterLimits {
  private static final String ADMIN = "admin.internal.";
  private static final RegistrarOptions DEFAULTS =
      RegistrarOptions.leading(new MasterInfo("m", "", "", "")).build();

  /** {@code ServedRegistry.currentCopy} waits this long. */
  private static final Duration COPY = Duration.ofSeconds(1);

  /** {@code LeaderResource} waits this long for a successor. */
  private static final Duration SUCCESSOR = Duration.ofSeconds(2);

  private MasterLimits() {}

  static Duration of(String method, URI target) throws ReflectiveOperationException {
    Duration findLeader =
        sum(
            limit("internal.elector.storage.Candidates", "LEADER_WITHIN"),
            COPY,
            limit(ADMIN + "state.StoredAddress", "WAIT"));
    Duration commit = DEFAULTS.storeTimeout();
    Duration recovery = sum(DEFAULTS.fetchTimeout(), commit);
    String route = method + " " + target.getPath().replaceAll("[0-9]+", "ID");
    return switch (route) {
      case "GET /logging", "PUT /logging" -> Duration.ZERO;
      case "GET /members", "GET /upgrade" -> findLeader;
      case "GET /records" -> sum(COPY, findLeader);
      case "GET /status" ->
          sum(COPY, findLeader, limit(ADMIN + "state.StorageInfo", "HEAD_TIMEOUT"));
      case "GET /snapshot" -> limit(ADMIN + "route.SnapshotResource", "READ_WITHIN");
      case "GET /record/unreadable" ->
          sum(findLeader, limit(ADMIN + "repair.LeaderlessRepair", "READ_WITHIN"));
      case "POST /leader/transfer" -> sum(findLeader, SUCCESSOR);
      case "POST /put-back" -> sum(findLeader, commit);
      case "POST /upgrade" -> sum(commit, seconds(target, "UpgradeResource", "SECONDS"));
      case "PUT /members/ID",
          "PUT /members/ID/address",
          "POST /members/ID/promote",
          "DELETE /members/ID" ->
          sum(findLeader, seconds(target, "MembersResource", "DEFAULT_SECONDS"));
      case "PUT /record", "DELETE /record", "POST /record/set-aside", "POST /record/take-back" ->
          sum(
              findLeader,
              limit(ADMIN + "repair.LeaderlessRepair", "READ_WITHIN"),
              limit(ADMIN + "repair.LeaderlessRepair", "ELECTED_WITHIN"),
              recovery,
              commit);
      // The master limits each step of a move, and not their number, which grows with the records.
      case "POST /migrate" -> recovery.multipliedBy(100);
      default -> throw new AssertionError("add the master's limit for " + route);
    };
  }

  private static Duration seconds(URI target, String resource, String byDefault)
      throws ReflectiveOperationException {
    Matcher given = Pattern.compile("seconds=([0-9]+)").matcher(target.toString());
    return Duration.ofSeconds(
        given.find()
            ? Integer.parseInt(given.group(1))
            : (Integer) constant(ADMIN + "route." + resource, byDefault));
  }

  private static Duration limit(String type, String name) throws ReflectiveOperationException {
    return (Duration) constant(type, name);
  }

  private static Object constant(String type, String name) throws ReflectiveOperationException {
    Field field = Class.forName("io.registrar." + type).getDeclaredField(name);
    field.setAccessible(true);
    return field.get(null);
  }

  private static Duration sum(Duration... parts) {
    return Stream.of(parts).reduce(Duration.ZERO, Duration::plus);
  }
}
