package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.step.Bounds;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

class ChunkSizesTest {
  @Test
  void aChunkGrowsWithTheCommitsSinceTheLastWithinBounds() {
    AtomicLong committed = new AtomicLong(9_000_000);
    ChunkSizes sizes = new ChunkSizes(committed::get);
    sizes.beginSnapshot();
    assertThat(sizes.getAsLong()).isEqualTo(ChunkSizes.MIN_BYTES);

    committed.addAndGet(100_000);
    assertThat(sizes.getAsLong()).isEqualTo(200_000);
    committed.addAndGet(3_000_000);
    assertThat(sizes.getAsLong()).isEqualTo(ChunkSizes.MAX_BYTES);
    committed.addAndGet(300);
    assertThat(sizes.getAsLong()).isEqualTo(ChunkSizes.MIN_BYTES);
  }

  @Test
  void aChunkYieldsOnlyToSmallCommits() {
    AtomicLong committed = new AtomicLong();
    ChunkSizes sizes = new ChunkSizes(committed::get);
    sizes.beginSnapshot();
    assertThat(sizes.shouldYield()).as("nobody commits").isFalse();

    committed.addAndGet(100_000);
    assertThat(sizes.shouldYield()).isTrue();
    assertThat(sizes.getAsLong()).isEqualTo(200_000);
    assertThat(sizes.shouldYield()).as("the next commit may be in flight").isTrue();

    committed.addAndGet(3_000_000);
    assertThat(sizes.shouldYield()).as("the log would outgrow its snapshot").isFalse();
  }

  @Test
  void farApartOnAWideLinkAChunkDoublesUpToItsLimit() {
    assertThat(kibibytes(size -> round(size, 20, 1000)))
        .startsWith(32L, 64L, 128L, 256L)
        .endsWith(256L);
  }

  @Test
  void aChunkStaysSmallWhereItsBytesTakeMostOfItsRound() {
    assertThat(kibibytes(size -> round(size, 0.3, 1000))).as("near members").containsOnly(32L);
    assertThat(kibibytes(size -> round(size, 20, 8))).as("a thin link").containsOnly(32L);
  }

  @Test
  void aChunkShrinksWhenTheLinkTurnsThin() {
    int size = ChunkSizes.MAX_CHEAP_BYTES;
    ChunkSizes.Round slow = round(size, 20, 100);
    ChunkSizes.Cheap once = new ChunkSizes.Cheap(size, 0, 0, 0, 8).after(size, slow);
    assertThat(once.bytes()).isEqualTo(size);
    assertThat(once.after(size, slow).bytes()).isEqualTo(size / 2);
    assertThat(afterTheLargest(round(256 << 10, 20, 8))).isEqualTo(32 << 10);
  }

  @Test
  void aChunkIsSmallAtOnceIfAVoterLacksAConnectionOrFallsBehind() {
    int size = ChunkSizes.MAX_CHEAP_BYTES;
    long usual = size + ChunkSizes.USUAL_BACKLOG_BYTES;
    assertThat(afterTheLargest(new ChunkSizes.Round(20, 20, OptionalLong.of(usual))))
        .isEqualTo(size);
    for (OptionalLong backlog : List.of(OptionalLong.empty(), OptionalLong.of(usual + 1))) {
      assertThat(afterTheLargest(new ChunkSizes.Round(20, 20, backlog)))
          .isEqualTo(ChunkSizes.MIN_BYTES);
    }
  }

  @Test
  void aChunkStaysSmallWithoutACommitToCompareWith() {
    assertThat(kibibytes(size -> new ChunkSizes.Round(0, 0, OptionalLong.of(0)))).containsOnly(32L);
  }

  @Test
  void aSizeThatTakesTwoRoundsIsTriedLessAndLessOften() {
    IntFunction<ChunkSizes.Round> windowOf100KiB =
        size -> new ChunkSizes.Round(size < 100 << 10 ? 20 : 40, 20, OptionalLong.of(0));
    ChunkSizes sizes = new ChunkSizes(() -> 0);
    List<Long> all = new ArrayList<>();
    for (int snapshot = 0; snapshot < 100; snapshot++) {
      List<Long> taken = snapshot(sizes, windowOf100KiB);
      assertThat(taken).startsWith(32L, 64L);
      all.addAll(taken);
    }

    assertThat(all).filteredOn(size -> size > 64).hasSizeBetween(4, 20).containsOnly(128L);
    assertThat(all).filteredOn(size -> size == 32).hasSize(100);
  }

  @Test
  void aLongPauseIsSoonForgotten() {
    ChunkSizes sizes = new ChunkSizes(() -> 0);
    for (int pause = 0; pause < 10; pause++) {
      snapshot(sizes, size -> round(size, 20, 1000));
      sizes.saw(new ChunkSizes.Round(500, 20, OptionalLong.of(0)));
      assertThat(snapshot(sizes, size -> round(size, 20, 1000))).endsWith(256L, 256L);
    }
  }

  @Test
  void aChunkThatTheCommitsMadeLargeSaysNothingAgainstTheCheapSize() {
    ChunkSizes.Cheap cheap = new ChunkSizes.Cheap(64 << 10, 0, 0, 0, 8);

    assertThat(cheap.after(1 << 20, round(1 << 20, 20, 100))).isEqualTo(cheap);
  }

  private static int afterTheLargest(ChunkSizes.Round round) {
    int size = ChunkSizes.MAX_CHEAP_BYTES;
    return new ChunkSizes.Cheap(size, 0, 0, 0, 8).after(size, round).bytes();
  }

  private static List<Long> kibibytes(IntFunction<ChunkSizes.Round> link) {
    return snapshot(new ChunkSizes(() -> 0), link);
  }

  /** The sizes of a snapshot's chunks, in KiB. */
  private static List<Long> snapshot(ChunkSizes sizes, IntFunction<ChunkSizes.Round> link) {
    sizes.beginSnapshot();
    List<Long> taken = new ArrayList<>();
    while (taken.size() < 14) {
      long size = sizes.getAsLong();
      taken.add(size >> 10);
      sizes.saw(link.apply((int) size));
    }
    return taken;
  }

  private static ChunkSizes.Round round(int bytes, double commitMillis, int megabitsASecond) {
    long commitNanos = Math.round(commitMillis * 1e6);
    long sending = bytes * 8_000L / megabitsASecond;
    return new ChunkSizes.Round(commitNanos + sending, commitNanos, OptionalLong.of(0));
  }

  @Test
  void theLargestChunkFitsIntoAnEntry() {
    long oneMoreRecord = LogStorage.LIMITS.maxValueBytes();
    assertThat(ChunkSizes.MAX_BYTES + oneMoreRecord)
        .isLessThan(Bounds.DEFAULT.entryBytes() * 3L / 4);
  }
}
