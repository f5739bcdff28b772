package io.registrar.tck.network;

import io.registrar.tck.fault.Direction;
import java.util.EnumSet;
import java.util.Set;

/** [Internal] The fourth list: what becomes of an exchange. */
public enum Fate {
  REQUEST_WAITS(Direction.TO_SERVER, Harm.WAITS, Sequel.NONE, "the request waits, then arrives"),
  REPLY_WAITS(Direction.TO_CLIENT, Harm.WAITS, Sequel.NONE, "the reply waits, then arrives"),
  REQUEST_LOST(
      Direction.TO_SERVER,
      Harm.LOST,
      Sequel.NONE,
      "the request is lost, and only its connection cut"),
  REQUEST_TORN(
      Direction.TO_SERVER,
      Harm.TORN,
      Sequel.NONE,
      "only its connection is cut, within the request"),
  REPLY_LOST(
      Direction.TO_CLIENT,
      Harm.LOST,
      Sequel.NONE,
      "the reply is lost, and only its connection cut"),
  REPLY_TORN(
      Direction.TO_CLIENT, Harm.TORN, Sequel.NONE, "only its connection is cut, within the reply"),
  ERROR_AFTER_THE_EFFECT(
      Direction.TO_CLIENT,
      Harm.LOST,
      Sequel.ERROR,
      "the request arrives, and an error comes in the place of its reply"),
  TWO_REPLIES_LOST(
      Direction.TO_CLIENT,
      Harm.LOST,
      Sequel.REPLY_LOST,
      "the reply is lost, and so is a later one"),
  REQUEST_LATE(
      Direction.TO_SERVER,
      Harm.LATE,
      Sequel.NONE,
      "the request is held, its connection cut, and it arrives much later"),
  ERROR_BEFORE_THE_EFFECT(
      Direction.TO_SERVER,
      Harm.LATE,
      Sequel.ERROR,
      "the request is held, answered with an error, and arrives much later"),
  REQUEST_OVERTAKEN(
      Direction.TO_SERVER,
      Harm.LATE,
      Sequel.LANDS,
      "the request is held, its connection cut, and it arrives just before a later one"),
  LATE_AND_REPLY_LOST(
      Direction.TO_SERVER,
      Harm.LATE,
      Sequel.REPLY_LOST,
      "the request is held, its connection cut, a later reply lost, and it arrives much later"),
  LATE_IN_AN_OUTAGE(
      Direction.TO_SERVER,
      Harm.LATE,
      Sequel.OUTAGE,
      "the request is held, all connections are cut and refused, and it arrives much later"),
  REPLY_LOST_IN_AN_OUTAGE(
      Direction.TO_CLIENT,
      Harm.LOST,
      Sequel.OUTAGE,
      "the reply is lost, and all connections are cut and refused"),
  SILENT_BEFORE(
      Direction.TO_SERVER,
      Harm.WAITS,
      Sequel.SILENCE,
      "all goes silent, and the request arrives much later"),
  SILENT_AFTER(
      Direction.TO_CLIENT, Harm.WAITS, Sequel.SILENCE, "the request arrives, then all goes silent");

  /** What happens to the bytes that are struck. */
  enum Harm {
    WAITS,
    LOST,
    TORN,
    LATE
  }

  /** What happens to the rest of the call. */
  enum Sequel {
    NONE,
    ERROR,
    REPLY_LOST,
    LANDS,
    OUTAGE,
    SILENCE
  }

  final Direction strikes;
  final Harm harm;
  final Sequel sequel;
  private final String words;

  Fate(Direction strikes, Harm harm, Sequel sequel, String words) {
    this.strikes = strikes;
    this.harm = harm;
    this.sequel = sequel;
    this.words = words;
  }

  /** This fate, the last, and those between them in the list. */
  public Set<Fate> to(Fate last) {
    return EnumSet.range(this, last);
  }

  /** Whether the engine stays out of reach until the call has ended. */
  boolean cutsOff() {
    return sequel == Sequel.OUTAGE || sequel == Sequel.SILENCE;
  }

  boolean hasASecondPart() {
    return sequel == Sequel.REPLY_LOST || sequel == Sequel.LANDS;
  }

  /** Whether the request is still on its way when the call has ended. */
  boolean outlastsTheCall() {
    return this == SILENT_BEFORE || (harm == Harm.LATE && sequel != Sequel.LANDS);
  }

  @Override
  public String toString() {
    return words;
  }
}
