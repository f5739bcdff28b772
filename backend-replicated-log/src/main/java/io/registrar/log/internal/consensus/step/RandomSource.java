package io.registrar.log.internal.consensus.step;

/**
 * The core's source of randomness for incarnations, nonces, ensemble ids and timeout jitter. In
 * production a {@code SecureRandom}; in a simulation a seeded generator.
 */
@FunctionalInterface
public interface RandomSource {
  /** Sixty-four random bits. */
  long nextLong();

  /** A number from {@code least} to {@code most}, both included. */
  default int between(int least, int most) {
    return least + (int) Long.remainderUnsigned(nextLong(), (long) most - least + 1);
  }
}
