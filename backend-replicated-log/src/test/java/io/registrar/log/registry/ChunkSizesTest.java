package io.registrar.log.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.log.internal.consensus.step.ReplicaLimits;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ChunkSizesTest {
  @Test
  void aChunkGrowsWithTheCommitsSinceTheLastWithinBounds() {
    AtomicLong committed = new AtomicLong(9_000_000);
    ChunkSizes sizes = new ChunkSizes(committed::get);
    assertThat(sizes.getAsLong()).isEqualTo(ChunkSizes.MIN_BYTES);

    sizes.took(Duration.ofMillis(5));
    committed.addAndGet(100_000);
    assertThat(sizes.getAsLong()).isEqualTo(800_000);
    committed.addAndGet(3_000_000);
    assertThat(sizes.getAsLong()).isEqualTo(ChunkSizes.MAX_BYTES);
    committed.addAndGet(300);
    assertThat(sizes.getAsLong()).isEqualTo(ChunkSizes.MIN_BYTES);
  }

  @Test
  void aChunkIsLargeOnlyWhileRoundsAreQuick() {
    AtomicLong committed = new AtomicLong();
    ChunkSizes sizes = new ChunkSizes(committed::get);
    sizes.took(Duration.ofMillis(5));
    committed.addAndGet(80_000);
    assertThat(sizes.getAsLong()).isEqualTo(640_000);

    sizes.took(Duration.ofMillis(2_500));
    committed.addAndGet(80_000);
    assertThat(sizes.getAsLong()).as("the link has turned thin").isEqualTo(160_000);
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
  void theLargestChunkFitsIntoAnEntry() {
    long oneMoreRecord = LogStorage.LIMITS.maxValueBytes();
    assertThat(ChunkSizes.MAX_BYTES + oneMoreRecord)
        .isLessThan(ReplicaLimits.DEFAULT.entryBytes() * 3L / 4);
  }
}
