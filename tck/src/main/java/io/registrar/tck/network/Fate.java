package io.registrar.tck.network;

import io.registrar.tck.fault.Direction;
import java.util.EnumSet;
import java.util.Set;

/** [Internal] The network fault that is injected into an exchange. */
public enum Fate {
  REQUEST_WAITS(
      Direction.TO_SERVER, Effect.WAITS, Aftermath.NONE, "the request waits, then arrives"),
  REPLY_WAITS(Direction.TO_CLIENT, Effect.WAITS, Aftermath.NONE, "the reply waits, then arrives"),
  REQUEST_LOST(
      Direction.TO_SERVER,
      Effect.LOST,
      Aftermath.NONE,
      "the request is lost, and only its connection cut"),
  REQUEST_TORN(
      Direction.TO_SERVER,
      Effect.TORN,
      Aftermath.NONE,
      "only its connection is cut, within the request"),
  REPLY_LOST(
      Direction.TO_CLIENT,
      Effect.LOST,
      Aftermath.NONE,
      "the reply is lost, and only its connection cut"),
  REPLY_TORN(
      Direction.TO_CLIENT,
      Effect.TORN,
      Aftermath.NONE,
      "only its connection is cut, within the reply"),
  ERROR_AFTER_THE_EFFECT(
      Direction.TO_CLIENT,
      Effect.LOST,
      Aftermath.ERROR,
      "the request arrives, and an error comes in the place of its reply"),
  TWO_REPLIES_LOST(
      Direction.TO_CLIENT,
      Effect.LOST,
      Aftermath.REPLY_LOST,
      "the reply is lost, and so is a later one"),
  REQUEST_LATE(
      Direction.TO_SERVER,
      Effect.LATE,
      Aftermath.NONE,
      "the request is held, its connection cut, and it arrives much later"),
  ERROR_BEFORE_THE_EFFECT(
      Direction.TO_SERVER,
      Effect.LATE,
      Aftermath.ERROR,
      "the request is held, answered with an error, and arrives much later"),
  REQUEST_OVERTAKEN(
      Direction.TO_SERVER,
      Effect.LATE,
      Aftermath.LANDS,
      "the request is held, its connection cut, and it arrives just before a later one"),
  LATE_AND_REPLY_LOST(
      Direction.TO_SERVER,
      Effect.LATE,
      Aftermath.REPLY_LOST,
      "the request is held, its connection cut, a later reply lost, and it arrives much later"),
  LATE_IN_AN_OUTAGE(
      Direction.TO_SERVER,
      Effect.LATE,
      Aftermath.OUTAGE,
      "the request is held, all connections are cut and refused, and it arrives much later"),
  REPLY_LOST_IN_AN_OUTAGE(
      Direction.TO_CLIENT,
      Effect.LOST,
      Aftermath.OUTAGE,
      "the reply is lost, and all connections are cut and refused"),
  SILENT_BEFORE(
      Direction.TO_SERVER,
      Effect.WAITS,
      Aftermath.SILENCE,
      "all goes silent, and the request arrives much later"),
  SILENT_AFTER(
      Direction.TO_CLIENT,
      Effect.WAITS,
      Aftermath.SILENCE,
      "the request arrives, then all goes silent"),
  PEER_STOPS_READING(
      Direction.TO_SERVER,
      Effect.WAITS,
      Aftermath.SILENCE,
      "all goes silent, and the rest of the request is not read"),
  HOST_SILENT(
      Direction.TO_SERVER,
      Effect.LOST,
      Aftermath.OUTAGE,
      "all connections are cut, and attempts to connect get no answer");

  /** What happens to the bytes that the fault hits. */
  enum Effect {
    WAITS,
    LOST,
    TORN,
    LATE
  }

  /** What happens to the rest of the call. */
  enum Aftermath {
    NONE,
    ERROR,
    REPLY_LOST,
    LANDS,
    OUTAGE,
    SILENCE
  }

  final Direction direction;
  final Effect effect;
  final Aftermath aftermath;
  private final String words;

  Fate(Direction direction, Effect effect, Aftermath aftermath, String words) {
    this.direction = direction;
    this.effect = effect;
    this.aftermath = aftermath;
    this.words = words;
  }

  /** Returns the faults from this one to {@code last}, inclusive. */
  public Set<Fate> to(Fate last) {
    return EnumSet.range(this, last);
  }

  /** Whether the engine stays out of reach until the call has ended. */
  boolean cutsOff() {
    return aftermath == Aftermath.OUTAGE || aftermath == Aftermath.SILENCE;
  }

  boolean hasASecondPart() {
    return aftermath == Aftermath.REPLY_LOST || aftermath == Aftermath.LANDS;
  }

  /** Whether the request is still on its way when the call has ended. */
  boolean outlastsTheCall() {
    return this == SILENT_BEFORE || (effect == Effect.LATE && aftermath != Aftermath.LANDS);
  }

  @Override
  public String toString() {
    return words;
  }
}
