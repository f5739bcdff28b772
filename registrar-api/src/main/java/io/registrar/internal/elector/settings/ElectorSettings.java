package io.registrar.internal.elector.settings;

import io.registrar.RegistrarOptions;
import io.registrar.internal.elector.crash.CrashAddress;
import io.registrar.internal.elector.term.LateRuns;
import io.registrar.internal.registrar.recovery.SoleApplication;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.ElectorBuilder;
import io.registrar.spi.RegistryName;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * What {@link ElectorBuilder} has collected.
 *
 * @param name of the registry, as the builder was told
 * @param address nothing is opened before it is known
 * @param awaitsRepair whether an unreadable record makes the elector stand by, rather than end
 * @param lateRunLimit {@link LateRuns#LIMIT}, except in tests
 */
public record ElectorSettings(
    RegistrarOptions registrar,
    RegistryName name,
    SoleApplication application,
    AfterLostLead afterLostLead,
    Duration copyAge,
    Duration patience,
    CompletableFuture<String> address,
    boolean awaitsRepair,
    boolean neverLeads,
    Optional<CrashAddress> crashDetection,
    Duration lateRunLimit) {
  public static final Duration COPY_AGE = Duration.ofSeconds(5);
  public static final Duration DEFAULT_PATIENCE = Duration.ofSeconds(5);

  public static Duration notNegative(Duration length, String name) {
    if (length.isNegative()) {
      throw new IllegalArgumentException("a " + name + " must be zero or more; got " + length);
    }
    return length;
  }
}
