package io.registrar.campaign.ioerrors;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Takes masters through a phase. It stops writing when the fault strikes, because a commit in
 * flight would report a failure that an idle master may miss. Its short waits only give work in the
 * background the time to meet the fault; no verdict depends on them.
 */
record Life(SetUp setUp, Masters masters, Disk disk) {
  private static final int START_SECONDS = 120;
  private static final int LARGE_BYTES = 900_000;
  private static final int AGED_BYTES = 62 << 10;
  private static final int MOST_AGING_WRITES = 2_000;

  /** Lives, on a sound disk, through all that comes before the phase. */
  void leadUpTo(Phase phase) throws IOException {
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
    if (phase == Phase.AGED) {
      age();
    }
    if (phase == Phase.TWO_LOGS) {
      leaveTwoLogs();
    }
  }

  /** The manifest names the first and the last key of each table, so long keys fill it soon. */
  private void age() throws IOException {
    for (int i = 0; i < MOST_AGING_WRITES && disk.manifestBytes() < AGED_BYTES; i++) {
      masters.write(LARGE_BYTES);
    }
    if (disk.manifestBytes() < AGED_BYTES) {
      throw new IllegalStateException("the manifest has only " + disk.manifestBytes() + " bytes");
    }
  }

  /** Puts an older manifest and its files back, beside a newer log. */
  private void leaveTwoLogs() throws IOException {
    live(Phase.CLOSE);
    Map<Path, byte[]> earlier = new HashMap<>();
    try (DirectoryStream<Path> files =
        Files.newDirectoryStream(disk.levelDb(), "{CURRENT,MANIFEST-*,*.log,*.sst}")) {
      for (Path file : files) {
        earlier.put(file, Files.readAllBytes(file));
      }
    }
    masters.start();
    requireAWrite();
    live(Phase.CLOSE);
    for (Map.Entry<Path, byte[]> file : earlier.entrySet()) {
      Files.write(file.getKey(), file.getValue());
    }
  }

  void live(Phase phase) {
    switch (phase) {
      case START, CATCH_UP, RESTART, TWO_LOGS -> {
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
      case BULK, AGED -> {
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
          "nobody writes on a sound disk: "
              + masters.standings()
              + ", the last failed write: "
              + masters.ledger().lastFailure());
    }
  }
}
