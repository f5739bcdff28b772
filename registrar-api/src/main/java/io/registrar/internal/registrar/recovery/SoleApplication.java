package io.registrar.internal.registrar.recovery;

import io.registrar.internal.base.value.MasterIds;
import io.registrar.record.MasterInfo;
import io.registrar.record.Records;
import java.util.Optional;

/**
 * An application that has its registry by default, on a server where another may have got the same
 * one. As one cluster, only one of them would do its work.
 *
 * @param name empty if any application may have led the registry
 */
public record SoleApplication(String name) {
  public static final SoleApplication NONE = new SoleApplication("");

  /** Why this application must not use these records; empty if it may. */
  public Optional<String> objectionTo(Records records) {
    return lastLeaderOf(records)
        .filter(other -> !name.isEmpty() && !other.equals(name))
        .map(
            other ->
                "this master belongs to the application '"
                    + name
                    + "', but its registry was last led by '"
                    + other
                    + "'. "
                    + adviceBeside(other));
  }

  /** What to do for an application that has met this other one in its registry. */
  public static String adviceBeside(String other) {
    return "Give this one a registry of its own: registrar.name in Spring Boot, or else"
        + " ElectorBuilder.name. A new name starts empty, so give it a new work directory too;"
        + " 'registrar snapshot save' and 'restore' take records along. If both are one"
        + " application, as after a renaming, set registrar.application to '"
        + other
        + "'";
  }

  /** The application of the master that has led last, if it named one. */
  public static Optional<String> lastLeaderOf(Records records) {
    return records
        .get(MasterInfo.TYPE, MasterInfo.LEADING)
        .flatMap(leader -> MasterIds.applicationOf(leader.id()));
  }
}
