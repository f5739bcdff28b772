package io.registrar.campaign.ioerrors;

/**
 * Takes masters through a phase. It stops writing when the fault strikes, because a commit in
 * flight would report a failure that an idle master may miss. Its short waits only give work in the
 * background the time to meet the fault; no verdict depends on them.
 */
record Life(SetUp setUp, Masters masters, Disk disk) {
  private static final int START_SECONDS = 120;
  private static final int LARGE_BYTES = 900_000;

  /** Lives, on a sound disk, through all that comes before the phase. */
  void leadUpTo(Phase phase) {
    if (phase == Phase.START) {
      return;
    }
    live(Phase.START);
    requireAWrite();
    if (phase == Phase.CATCH_UP) {
      masters.closeFirst();
      requireAWrite();
    }
    if (phase == Phase.CATCH_UP || phase == Phase.RESTART) {
      live(Phase.BULK);
    }
    live(Phase.COMMIT);
    if (phase == Phase.RESTART) {
      live(Phase.CLOSE);
    }
  }

  void live(Phase phase) {
    switch (phase) {
      case START, CATCH_UP, RESTART -> {
        masters.start();
        Waits.within(START_SECONDS, () -> disk.hasStruck() || hasStarted());
        Waits.within(1, disk::hasStruck);
      }
      case COMMIT -> {
        for (int i = 0; i < 3 && !disk.hasStruck(); i++) {
          masters.write();
        }
        Waits.within(2, disk::hasStruck);
      }
      case IDLE -> Waits.within(6, disk::hasStruck);
      case BULK -> {
        for (int i = 0; i < setUp.largeWrites() && !disk.hasStruck(); i++) {
          masters.write(LARGE_BYTES);
          Waits.pause(250);
        }
        Waits.within(3, disk::hasStruck);
      }
      case CLOSE -> masters.close();
    }
  }

  private boolean hasStarted() {
    return masters.leader().isPresent() && masters.first().lastCopy().isPresent();
  }

  private void requireAWrite() {
    if (!Waits.within(START_SECONDS, masters::write)) {
      throw new IllegalStateException(
          "nobody writes on a sound disk: " + masters.ledger().lastFailure());
    }
  }
}
