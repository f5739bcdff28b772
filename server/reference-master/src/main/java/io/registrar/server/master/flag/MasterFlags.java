package io.registrar.server.master.flag;

import io.registrar.admin.internal.config.AccessFlags;
import io.registrar.admin.internal.config.AdminSettings;
import io.registrar.admin.internal.config.ListenFlags;
import io.registrar.admin.internal.config.LogLevel;
import io.registrar.admin.internal.config.RetentionFlags;
import io.registrar.failover.FailoverOptions;
import io.registrar.operation.RegisterAgent;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The master's parsed and validated flags.
 *
 * @param storage which kind of storage
 * @param settings what to open in it
 * @param workDirectory where the master keeps its files
 * @param fetchTimeout how long recovery may take without progress
 * @param storeTimeout how long one commit may take
 * @param operationLimit how long an operation may block before the leader gives up the lead
 * @param queueCapacity the maximum number of queued operations
 * @param failover how to handle agents that do not re-register
 * @param unknownAgents what is done with an agent that the registry does not know
 * @param election the leader election settings
 * @param logLevel how much to log
 * @param setAside records to set aside if they are unreadable
 * @param decisionsKept the minimum retention of decisions in the history
 * @param admin the HTTP port, its access control, and the backups
 */
public record MasterFlags(
    StorageProvider storage,
    StorageSettings settings,
    WorkDirectory workDirectory,
    Duration fetchTimeout,
    Duration storeTimeout,
    Optional<Duration> operationLimit,
    int queueCapacity,
    FailoverOptions failover,
    RegisterAgent.Unknown unknownAgents,
    ElectionFlags election,
    LogLevel logLevel,
    Set<RecordKey> setAside,
    Duration decisionsKept,
    AdminSettings admin) {

  static final StorageOption<String> REGISTRY =
      StorageOption.text("registry", "NAME", "The storage that holds the registry.")
          .orElse("replicated_log");
  static final StorageOption<Path> WORK_DIR =
      StorageOption.path(
          "work_dir",
          "Directory for the master's files, created if missing. Required for a durable"
              + " storage.");
  static final StorageOption<RegistryName> REGISTRY_NAME =
      StorageOption.of(
              "registry_name",
              "NAME",
              "Name of the registry within the storage.",
              RegistryName::new)
          .orElse(RegistryName.DEFAULT.text());
  static final StorageOption<Duration> FETCH_TIMEOUT =
      StorageOption.duration(
              "registry_fetch_timeout",
              "How long opening the storage may take, and recovery may run without progress.")
          .orElse("1mins");
  static final StorageOption<Duration> STORE_TIMEOUT =
      StorageOption.duration("registry_store_timeout", "How long one commit may take.")
          .orElse("20secs");
  static final StorageOption<Duration> OPERATION_LIMIT =
      StorageOption.duration(
          "registry_operation_limit",
          "How long one operation may block before the leader gives up the lead.");
  static final StorageOption<Integer> QUEUE_CAPACITY =
      StorageOption.integer(
              "registry_queue_capacity",
              "Maximum number of queued operations; further requests get 503.",
              1,
              10_000_000)
          .orElse("10000");
  static final StorageOption<Set<RecordKey>> SET_ASIDE =
      StorageOption.of(
          "registry_set_aside",
          "KIND/ID,...",
          "Records to set aside, not delete, if this master cannot read them.",
          RecordNames::read);
  static final StorageOption<Duration> AUDIT_RETENTION =
      StorageOption.duration(
              "audit_retention",
              "Minimum time for which the history keeps operator and policy decisions.")
          .orElse("90days");
  static final StorageOption<LogLevel> LOG_LEVEL =
      StorageOption.choice("log_level", "Level of the log on standard error.", LogLevel.class)
          .orElse("info");
  static final StorageOption<Path> FLAGS_FILE =
      StorageOption.path("flags_file", "File with one name=value per line; # starts a comment.");

  static final List<StorageOption<?>> OPTIONS =
      Stream.of(
              List.of(REGISTRY, WORK_DIR, REGISTRY_NAME),
              ListenFlags.OPTIONS,
              ElectionFlags.OPTIONS,
              AccessFlags.OPTIONS,
              List.of(FETCH_TIMEOUT, STORE_TIMEOUT, OPERATION_LIMIT, QUEUE_CAPACITY, SET_ASIDE),
              FailoverFlags.OPTIONS,
              RetentionFlags.OPTIONS,
              List.of(AUDIT_RETENTION, LOG_LEVEL, FLAGS_FILE))
          .<StorageOption<?>>flatMap(List::stream)
          .toList();

  /** Flags for the warm-up server: a free loopback port, open to every agent. */
  public MasterFlags forWarmUp() {
    return new MasterFlags(
        storage,
        settings,
        workDirectory,
        fetchTimeout,
        storeTimeout,
        operationLimit,
        queueCapacity,
        failover,
        RegisterAgent.Unknown.ADMIT,
        election,
        logLevel,
        Set.of(),
        decisionsKept,
        AdminSettings.FOR_WARM_UP);
  }
}
