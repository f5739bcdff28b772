package io.registrar.internal.registrar.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.record.Records;
import io.registrar.record.RecordsFollower;
import io.registrar.record.Registry;
import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From which states a master's copy can bring a reader up to date. */
class RecentKeysTest {
  private final LatestRegistry latest = LatestRegistry.withRecentKeys();
  private final Registry first = new Registry(1, 1, Records.EMPTY);

  @BeforeEach
  void start() {
    latest.read(latest.mark(), first, Lineage.NONE);
  }

  @Test
  void everyCommitIsAPointToContinueFrom() {
    Registry second = commit(first, putting(0, 1));
    Registry third = commit(second, Batch.of(Header.EMPTY).delete(key(0)).delete(key(9)).build());
    Registry fourth = commit(third, Batch.of(Header.EMPTY).delete(key(9)).build());

    assertThat(since(first)).contains(List.of(key(0), key(0)));
    assertThat(since(second)).contains(List.of(key(0)));
    assertThat(since(third)).contains(List.of());
    assertThat(since(fourth)).contains(List.of());
    assertThat(latest.keysSince(new WatchPosition("", 1, second.version(), third.digest())))
        .isEmpty();
    assertThat(latest.keysSince(new WatchPosition("another", 1, second.version(), second.digest())))
        .isEmpty();
  }

  @Test
  void aCommitAfterStatesThatWereNotSeenAddsTheirKeysButNotThem() {
    Registry unseen = after(first, putting(0, 1));
    commit(unseen, putting(1, 2));

    assertThat(since(first).orElseThrow()).containsExactlyInAnyOrder(key(0), key(1));
    assertThat(since(unseen)).as("a record may have come and gone").isEmpty();
  }

  @Test
  void theOldestStepsAreForgottenWhole() {
    Registry second = commit(first, putting(0, 2));
    Registry third = commit(second, putting(2, RecentKeys.MAX_KEYS));
    assertThat(since(first).orElseThrow()).hasSize(RecentKeys.MAX_KEYS);

    commit(third, putting(-1, 0));
    assertThat(since(first)).isEmpty();
    assertThat(since(second).orElseThrow()).hasSize(RecentKeys.MAX_KEYS - 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStepOfTooManyKeysCannotBeContinued(boolean read) {
    Batch large = putting(0, RecentKeys.MAX_KEYS + 2);
    if (read) {
      latest.read(latest.mark(), after(first, large), Lineage.NONE);
    } else {
      commit(first, large);
    }
    assertThat(since(first)).isEmpty();
  }

  @Test
  void aRollbackForgetsTheStatesThatItUndid() {
    Registry second = commit(first, putting(0, 1));
    commit(second, putting(1, 2));
    latest.read(latest.mark(), first, Lineage.NONE);
    commit(commit(first, putting(2, 3)), putting(3, 4));

    assertThat(since(second)).isEmpty();
    assertThat(since(first).orElseThrow()).containsExactlyInAnyOrder(key(2), key(3));
  }

  private Optional<List<RecordKey>> since(Registry seen) {
    return latest.keysSince(new WatchPosition("", 1, seen.version(), seen.digest()));
  }

  private Registry commit(Registry before, Batch batch) {
    Registry next = after(before, batch);
    latest.advance(next, new LatestRegistry.Step(before.version(), batch));
    return next;
  }

  private static Registry after(Registry before, Batch batch) {
    Records records = new RecordsFollower(List.of(), Runnable::run).after(before.records(), batch);
    return new Registry(before.version() + 1, 1, records);
  }

  private static Batch putting(int from, int to) {
    Batch.Builder batch = Batch.of(Header.EMPTY);
    for (int n = from; n < to; n++) {
      batch.put(key(n), new byte[] {1});
    }
    return batch.build();
  }

  private static RecordKey key(int n) {
    return new RecordKey("note", "n" + n);
  }
}
