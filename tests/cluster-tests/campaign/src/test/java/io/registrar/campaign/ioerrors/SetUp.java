package io.registrar.campaign.ioerrors;

/** The storages that keep files, and the part of the master whose disk fails. */
enum SetUp {
  /** A log of one without an election, which is the default. */
  ALONE,
  /** A log of one that listens for other members, and so has an election. */
  LISTENING,
  /** The leader of a log of three. */
  LEADER,
  /** A standby of a log of three. */
  FOLLOWER,
  /** LevelDB's native engine. */
  NATIVE,
  /** LevelDB's Java engine. */
  JAVA;

  int masters() {
    return this == LEADER || this == FOLLOWER ? 3 : 1;
  }

  boolean isLevelDb() {
    return this == NATIVE || this == JAVA;
  }

  /** How many large writes bring a new segment, two snapshots and a deletion, or a compaction. */
  int largeWrites() {
    return isLevelDb() ? 34 : 22;
  }
}
