package io.registrar.log.internal.consensus.step;

/**
 * The core's source of randomness for incarnations, nonces, ensemble ids and timeout jitter. In
 * production a {@code SecureRandom}; in a simulation a seeded generator.
 */
@FunctionalInterface
public interface RandomSource {
  /** Sixty-four random bits. */
  long nextLong();

  /** A number from {@code min} to {@code max}, inclusive. */
  default int between(int min, int max) {
    return min + (int) Long.remainderUnsigned(nextLong(), (long) max - min + 1);
  }
}
