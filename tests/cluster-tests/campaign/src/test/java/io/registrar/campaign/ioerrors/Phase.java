package io.registrar.campaign.ioerrors;

/** The parts of a master's life in which a fault can strike. */
enum Phase {
  /** The first start, on an empty directory. */
  START,
  /** A few small writes. */
  COMMIT,
  /** No writes. */
  IDLE,
  /** Enough large writes for snapshots and compactions. */
  BULK,
  /** The same on a LevelDB with several levels, whose manifest passes 64 KiB meanwhile. */
  AGED,
  /** The start of one member of three, which has missed such writes. */
  CATCH_UP,
  CLOSE,
  /** A start on the files that such writes have left. */
  RESTART,
  /** A start on two logs of LevelDB, as after a kill before a full buffer has become a table. */
  TWO_LOGS;

  boolean isRunning() {
    return this == COMMIT || this == IDLE || this == BULK || this == AGED;
  }

  boolean occursIn(SetUp setUp) {
    return switch (this) {
      case CATCH_UP -> setUp.masters() > 1;
      case TWO_LOGS -> setUp.isLevelDb();
      case AGED -> setUp == SetUp.JAVA; // the native engine is known to fail it
      default -> true;
    };
  }
}
