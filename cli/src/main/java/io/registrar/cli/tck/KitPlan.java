package io.registrar.cli.tck;

import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageProvider;
import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The configuration of a test kit run. Thread-safe.
 *
 * @param provider the storage's provider class
 * @param options the storage options that were given
 * @param faults the faults that the kit may inject
 * @param only the rule numbers or test names to run; empty for all
 * @param registries generates names that do not collide with other runs in a shared engine
 */
record KitPlan(
    Class<? extends StorageProvider> provider,
    Map<String, String> options,
    Faults faults,
    List<String> only,
    Registries registries) {

  /** A target with a fresh registry. */
  StorageTarget target(Path directory) {
    return new StorageTarget(provider, options, registries.next(), directory);
  }

  /** Whether a test is to be run. */
  boolean includes(String test) {
    return only.isEmpty()
        || only.stream()
            .anyMatch(
                wanted ->
                    wanted.equals(test)
                        || test.startsWith("rule_" + wanted.replace('.', '_') + "_"));
  }

  /** Generates unique registry names. Thread-safe. */
  static final class Registries {
    private final String run = UUID.randomUUID().toString().substring(0, 8);
    private final AtomicInteger count = new AtomicInteger();

    RegistryName next() {
      return new RegistryName("tck-" + run + "-" + count.incrementAndGet());
    }
  }
}
