package io.registrar.tck;

import io.registrar.spi.Batch;
import io.registrar.spi.Header;
import io.registrar.spi.RecordKey;
import io.registrar.tck.OutcomeRules.Outcome;
import java.util.Optional;
import java.util.TreeSet;

/**
 * What a registry must hold, given the reported outcomes of commits: all that were acknowledged,
 * and at no later time one that was reported to have no effect (rules 5.1, 7.3). Batches are
 * numbered; each leaves a record of its own, replaces one, deletes one, and every fourth is too
 * large for a nearly full disk.
 */
final class ReportedOutcomes {
  private static final int LARGE_BYTES = 48 << 10;
  private static final int LARGE_ONE_IN = 4;

  /**
   * Only this many keep their record: an engine that preallocates accepts thousands on a full disk.
   */
  private static final int KEPT = 60;

  private final TreeSet<Integer> withoutEffect = new TreeSet<>();
  private RegistryContents sure = RegistryContents.EMPTY;
  private int inDoubt;

  /** Batch n, for n greater than 0. */
  static Batch batch(int n) {
    byte[] number = Samples.text(Integer.toString(n));
    int size = n % LARGE_ONE_IN == 0 ? LARGE_BYTES : n % LARGE_ONE_IN;
    return Batch.of(Header.of(number))
        .put(own(n), number)
        .put(Samples.key("brief-" + n), number)
        .delete(Samples.key("brief-" + (n - 1)))
        .delete(Samples.key("brief-" + (n - 2)))
        .delete(own(n - KEPT))
        .put(Samples.key("latest"), Samples.bytes(size, n))
        .build();
  }

  private static RecordKey own(int n) {
    return Samples.key("batch-" + n);
  }

  /** Records the reported outcome of batch n; called again when an unknown one is resolved. */
  void record(int n, Outcome outcome) {
    inDoubt = 0;
    switch (outcome) {
      case COMMITTED -> sure = sure.after(batch(n), nextVersion());
      case NO_EFFECT -> withoutEffect.add(n);
      case UNKNOWN -> inDoubt = n;
    }
  }

  /** The version that the next commit makes, if nothing is in doubt. */
  long nextVersion() {
    return sure.version() + 1;
  }

  /** The last batch, if it is not known whether it took effect. */
  Optional<Integer> inDoubt() {
    return inDoubt == 0 ? Optional.empty() : Optional.of(inDoubt);
  }

  /**
   * Fails unless this state is consistent with the reported outcomes.
   *
   * @return the batch that was in doubt, if this shows it
   */
  Optional<Integer> mustAllow(RegistryContents seen, String when) {
    for (int n : withoutEffect) {
      if (seen.records().containsKey(own(n))) {
        throw new AssertionError(
            "batch " + n + " was told as without effect, and is there " + when);
      }
    }
    Optional<Integer> arrived = inDoubt().filter(n -> seen.records().containsKey(own(n)));
    seen.mustBe(arrived.map(n -> sure.after(batch(n), nextVersion())).orElse(sure), when);
    return arrived;
  }
}
