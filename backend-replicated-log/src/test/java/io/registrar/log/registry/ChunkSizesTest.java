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
        .containsExactly(32L, 64L, 128L, 256L, 256L, 256L);
  }

  @Test
  void aChunkStaysSmallWhereItsBytesTakeMostOfItsRound() {
    assertThat(kibibytes(size -> round(size, 0.3, 1000))).as("near members").containsOnly(32L);
    assertThat(kibibytes(size -> round(size, 20, 8))).as("a thin link").containsOnly(32L);
  }

  @Test
  void aChunkShrinksWhenTheLinkTurnsThin() {
    assertThat(ChunkSizes.cheapAfter(256 << 10, round(256 << 10, 20, 100))).isEqualTo(128 << 10);
    assertThat(ChunkSizes.cheapAfter(256 << 10, round(256 << 10, 20, 8))).isEqualTo(32 << 10);
  }

  @Test
  void aChunkIsSmallAtOnceIfAVoterLacksAConnectionOrFallsBehind() {
    int size = ChunkSizes.MAX_CHEAP_BYTES;
    long usual = size + ChunkSizes.USUAL_BACKLOG_BYTES;
    assertThat(ChunkSizes.cheapAfter(size, new ChunkSizes.Round(20, 20, OptionalLong.of(usual))))
        .isEqualTo(size);
    for (OptionalLong backlog : List.of(OptionalLong.empty(), OptionalLong.of(usual + 1))) {
      assertThat(ChunkSizes.cheapAfter(size, new ChunkSizes.Round(20, 20, backlog)))
          .isEqualTo(ChunkSizes.MIN_BYTES);
    }
  }

  @Test
  void aChunkStaysSmallWithoutACommitToCompareWith() {
    assertThat(kibibytes(size -> new ChunkSizes.Round(0, 0, OptionalLong.of(0)))).containsOnly(32L);
  }

  /** The sizes of a snapshot's first chunks. */
  private static List<Long> kibibytes(IntFunction<ChunkSizes.Round> link) {
    ChunkSizes sizes = new ChunkSizes(() -> 0);
    List<Long> taken = new ArrayList<>();
    while (taken.size() < 6) {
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
