package io.registrar.server.master.flag;

import static io.registrar.internal.elector.settings.ElectorOptions.AUDIT_RETENTION;
import static io.registrar.internal.elector.settings.ElectorOptions.COPY_AGE;
import static io.registrar.internal.elector.settings.ElectorOptions.CRASH_DETECTION;
import static io.registrar.internal.elector.settings.ElectorOptions.FETCH_TIMEOUT;
import static io.registrar.internal.elector.settings.ElectorOptions.NEVER_LEAD;
import static io.registrar.internal.elector.settings.ElectorOptions.OPERATION_LIMIT;
import static io.registrar.internal.elector.settings.ElectorOptions.QUEUE_CAPACITY;
import static io.registrar.internal.elector.settings.ElectorOptions.REGISTRY_NAME;
import static io.registrar.internal.elector.settings.ElectorOptions.SET_ASIDE;
import static io.registrar.internal.elector.settings.ElectorOptions.STORE_TIMEOUT;

import io.registrar.admin.internal.config.AccessFlags;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.config.ListenFlags;
import io.registrar.admin.internal.config.LogLevel;
import io.registrar.admin.internal.config.RetentionFlags;
import io.registrar.failover.FailoverOptions;
import io.registrar.internal.elector.settings.ElectorOptions;
import io.registrar.internal.tools.flag.FlagTexts;
import io.registrar.leader.AfterLostLead;
import io.registrar.operation.RegisterAgent;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The master's parsed and validated flags.
 *
 * @param storage which kind of storage
 * @param settings what to open in it
 * @param workDirectory where the master keeps its files
 * @param failover how to handle agents that do not re-register
 * @param unknownAgents what is done with an agent that the registry does not know
 * @param elector the elector's own options
 * @param logLevel how much to log
 * @param admin the HTTP port, its access control, and the backups
 */
public record MasterFlags(
    StorageProvider storage,
    StorageSettings settings,
    WorkDirectory workDirectory,
    FailoverOptions failover,
    RegisterAgent.Unknown unknownAgents,
    ElectorOptions elector,
    LogLevel logLevel,
    AdminSettings admin) {

  static final StorageOption<String> REGISTRY = FlagTexts.REGISTRY.orElse("replicated_log");

  static final StorageOption<AfterLostLead> AFTER_LOST_LEAD =
      ElectorOptions.AFTER_LOST_LEAD.orElse("exit");
  static final StorageOption<LogLevel> LOG_LEVEL =
      StorageOption.choice("log_level", "Level of the log on standard error.", LogLevel.class)
          .orElse("info");

  static final List<StorageOption<?>> OPTIONS =
      Stream.of(
              List.of(REGISTRY, FlagTexts.WORK_DIR, REGISTRY_NAME),
              ListenFlags.OPTIONS,
              List.of(COPY_AGE, AFTER_LOST_LEAD, CRASH_DETECTION, NEVER_LEAD),
              AccessFlags.OPTIONS,
              List.of(FETCH_TIMEOUT, STORE_TIMEOUT, OPERATION_LIMIT, QUEUE_CAPACITY, SET_ASIDE),
              FailoverFlags.OPTIONS,
              RetentionFlags.OPTIONS,
              List.of(AUDIT_RETENTION, LOG_LEVEL, FlagTexts.FLAGS_FILE))
          .<StorageOption<?>>flatMap(List::stream)
          .toList();

  /** How long opening the storage may take. */
  public Duration fetchTimeout() {
    return elector.get(FETCH_TIMEOUT);
  }

  /** How long one commit may take. */
  public Duration storeTimeout() {
    return elector.get(STORE_TIMEOUT);
  }

  /** Flags for the warm-up server: a free loopback port, open to every agent. */
  public MasterFlags forWarmUp() {
    return new MasterFlags(
        storage,
        settings,
        workDirectory,
        failover,
        RegisterAgent.Unknown.ADMIT,
        elector,
        logLevel,
        AdminSettings.FOR_WARM_UP);
  }
}
