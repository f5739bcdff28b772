package io.registrar.leader.foreign;

import io.registrar.leader.foreign.Trap.Behaviour;
import io.registrar.leader.foreign.Trap.Case;
import io.registrar.leader.foreign.Trap.Phase;
import java.util.List;

/**
 * The result that {@code docs/operations.md} promises for a blocked call. The warnings must mention
 * one of {@code names}.
 */
record Cell(List<String> names, boolean outOfOrder) {
  static Cell of(Case one) {
    List<String> names =
        switch (one.place()) {
          case OPERATION, ENCODE, ON_EXPIRY -> List.of("an operation");
          case ID_FUNCTION, INDEX_FUNCTION, DECODE ->
              List.of("an operation", "decoding", "stamp function");
          case STAMP_FUNCTION -> List.of("stamp function", "an operation");
          case CALLBACK -> List.of("a callback");
          case OBSERVER_RECOVERED, OBSERVER_ANSWERED -> List.of("RegistrarObserver");
          case STAND_BY, START_LEADING, STOP_LEADING -> List.of("LeaderListener");
          case WATCH_LISTENER -> List.of("watch");
          case OPEN, READ, ACQUIRE, COMMIT, FEED, CLOSE -> List.of("the storage");
          case CAMPAIGN, AWAIT_END, RESIGN -> List.of("the election");
        };
    // A master that has given up the call, or whose term was ending anyway, may be in order again.
    boolean goesOn = one.phase().compareTo(Phase.TERM) <= 0;
    return new Cell(
        names,
        switch (one.place()) {
          case OBSERVER_RECOVERED, OBSERVER_ANSWERED, STAND_BY, STOP_LEADING -> true;
          case OPEN, READ, ACQUIRE, COMMIT, FEED, CLOSE, CAMPAIGN, AWAIT_END, RESIGN ->
              one.phase() == Phase.STANDBY;
          default ->
              one.phase() == Phase.STANDBY || (goesOn && one.behaviour() == Behaviour.RETURNS_LATE);
        });
  }

  boolean isNamedBy(String warning) {
    return warning.contains("has not returned") && names.stream().anyMatch(warning::contains);
  }
}
