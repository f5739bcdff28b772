package io.registrar.tck;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.registrar.spi.RegistryName;
import io.registrar.spi.support.ElectionCell;
import io.registrar.spi.support.ElectionCell.Tagged;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * [For backend authors] Tests the three methods of an {@link ElectionCell} directly. {@link
 * StorageTck} sees a cell only through its election, so a mistake is easier to find here.
 *
 * <pre>{@code
 * class MyCellTest extends ElectionCellTck {
 *   @Override
 *   protected ElectionCell cell(RegistryName registry) {
 *     return new MyCell(client, registry);
 *   }
 * }
 * }</pre>
 *
 * @since 1.2.0
 */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
public abstract class ElectionCellTck {
  private static final int LARGEST = 4 << 10;
  private static final int RACERS = 4;
  private static final int RACES = 100;

  /** For the classes that extend it. */
  protected ElectionCellTck() {}

  /**
   * The cell of this registry, as a process of its own would reach it. Tests ask for one registry
   * several times, and never for one that an earlier test or run has used. The kit closes nothing.
   */
  protected abstract ElectionCell cell(RegistryName registry) throws Exception;

  @Test
  final void aCellIsCreatedOnlyWhileItIsAbsent() throws Exception {
    RegistryName registry = unused();
    RetryingCell one = client(registry);
    RetryingCell other = client(registry);
    assertTrue(other.read().isEmpty(), "a cell that nobody has written is not absent");
    one.mustWrite(Optional.empty(), bytes(1));
    assertFalse(
        other.write(Optional.empty(), bytes(2)), "create answered true for an existing cell");
    other.mustHold(bytes(1), "after a second create");
  }

  @Test
  final void aCellIsReplacedOnlyUnderItsLatestTag() throws Exception {
    RegistryName registry = unused();
    RetryingCell one = client(registry);
    RetryingCell other = client(registry);
    Tagged first = one.mustWrite(Optional.empty(), bytes(1));
    Tagged second = other.mustWrite(Optional.of(first), bytes(2));
    assertNotEquals(first.tag(), second.tag(), "different bytes have the same tag");
    assertFalse(one.write(Optional.of(first), bytes(3)), "replace answered true for an old tag");
    one.mustHold(bytes(2), "after a replace with an old tag");
  }

  @Test
  final void anAbsentCellIsNotReplaced() throws Exception {
    Tagged ofAnother = client(unused()).mustWrite(Optional.empty(), bytes(1));
    RetryingCell absent = client(unused());
    assertTrue(absent.read().isEmpty(), "two registries share one cell");
    assertFalse(
        absent.write(Optional.of(ofAnother), bytes(2)), "replace answered true for an absent cell");
    assertTrue(absent.read().isEmpty(), "replace has created a cell");
  }

  @Test
  final void everyByteComesBack() throws Exception {
    RegistryName registry = unused();
    RetryingCell writer = client(registry);
    RetryingCell reader = client(registry);
    Optional<Tagged> latest = Optional.empty();
    for (int size : new int[] {1, LARGEST, 100}) {
      byte[] bytes = Samples.bytes(size, size);
      latest = Optional.of(writer.mustWrite(latest, bytes));
      reader.mustHold(bytes, "for another client");
    }
  }

  @Test
  final void ofRacingCreatesAtMostOneWins() throws Exception {
    Occurrences met = new Occurrences();
    for (int race = 0; race < RACES / RACERS || met.areTooFew(); race++) {
      race(racers(unused()), Optional.empty(), race, met);
    }
    met.requireAny("no two creates overlapped");
  }

  @Test
  final void ofRacingReplacesAtMostOneWins() throws Exception {
    List<RetryingCell> racers = racers(unused());
    racers.get(0).mustWrite(Optional.empty(), bytes(-1));
    Occurrences met = new Occurrences();
    for (int race = 0; race < RACES || met.areTooFew(); race++) {
      race(racers, racers.get(0).read(), race, met);
    }
    met.requireAny("no two replaces overlapped");
  }

  /**
   * Races conditional writes. All may return false, since false does not prove that a write failed.
   */
  private static void race(
      List<RetryingCell> racers, Optional<Tagged> seen, int race, Occurrences met)
      throws Exception {
    CountDownLatch start = new CountDownLatch(racers.size());
    try (Workers workers = new Workers()) {
      List<Future<Optional<byte[]>>> writes = new ArrayList<>();
      for (RetryingCell racer : racers) {
        byte[] bytes = bytes(race * RACERS + writes.size());
        writes.add(
            workers.start(
                () -> {
                  boolean wrote = met.race(start, () -> racer.write(seen, bytes));
                  return wrote ? Optional.of(bytes) : Optional.empty();
                }));
      }
      List<byte[]> won = new ArrayList<>();
      for (Future<Optional<byte[]>> write : writes) {
        Workers.result(write).ifPresent(won::add);
      }
      assertTrue(
          won.size() <= 1,
          won.size()
              + " writes on one condition answered true; the engine must check the condition and write in one step");
      for (byte[] bytes : won) {
        racers.get(0).mustHold(bytes, "after a race");
      }
    }
  }

  private List<RetryingCell> racers(RegistryName registry) throws Exception {
    List<RetryingCell> racers = new ArrayList<>();
    for (int n = 0; n < RACERS; n++) {
      racers.add(client(registry));
    }
    return racers;
  }

  private RetryingCell client(RegistryName registry) throws Exception {
    return new RetryingCell(cell(registry));
  }

  /** The name is not seeded, because the engine may still hold the cells of an earlier run. */
  private static RegistryName unused() {
    return new RegistryName("cell-" + UUID.randomUUID());
  }

  private static byte[] bytes(int number) {
    return Samples.bytes(64, number);
  }
}
