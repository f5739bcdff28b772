package io.registrar.simulation.world;

import io.registrar.simulation.kernel.Hooks;
import java.security.Provider;
import java.security.SecureRandomSpi;
import java.security.Security;
import java.util.SplittableRandom;

/** Takes the place of every {@code SecureRandom}. */
public final class SeededRandom extends SecureRandomSpi {
  private static final class Seeded extends Provider {
    Seeded() {
      super("seeded", "1", "");
      put("SecureRandom.seeded", SeededRandom.class.getName());
      put("SecureRandom.seeded ThreadSafe", "true");
    }
  }

  static void install() {
    Security.insertProviderAt(new Seeded(), 1);
  }

  @Override
  protected void engineNextBytes(byte[] bytes) {
    new SplittableRandom(Hooks.randomLong()).nextBytes(bytes);
  }

  @Override
  protected void engineSetSeed(byte[] seed) {
    // Only the simulation's seed counts.
  }

  @Override
  protected byte[] engineGenerateSeed(int length) {
    return new byte[length];
  }
}
