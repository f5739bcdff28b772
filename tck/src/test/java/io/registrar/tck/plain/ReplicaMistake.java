package io.registrar.tck.plain;

/** What a {@link ReplicatedPlainStorage} gets wrong. None shows while its replicas keep up. */
public enum ReplicaMistake {
  NONE,
  READS_FROM_A_REPLICA,
  TAKES_ITS_SNAPSHOT_FROM_A_REPLICA,
  CONFIRMS_ON_A_REPLICA,
  FAILS_WHEN_REPLICAS_ARE_LATE,
  FEEDS_FROM_THE_PRIMARY,
  WAITS_FOR_NO_REPLICA,
  WAITS_FOR_REPLICAS_FOR_EVER
}
