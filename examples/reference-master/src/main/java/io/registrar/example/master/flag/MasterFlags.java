package io.registrar.example.master.flag;

import io.registrar.example.master.access.AccessRules;
import io.registrar.failover.FailoverOptions;
import io.registrar.operation.RegisterAgent;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageOption;
import io.registrar.spi.StorageProvider;
import io.registrar.spi.StorageSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The master's parsed and validated flags.
 *
 * @param storage which kind of storage
 * @param settings what to open in it
 * @param workDirectory where the master keeps its files
 * @param ip the address to listen on
 * @param port the port to listen on; 0 for any that is free
 * @param fetchTimeout how long recovery may take without progress
 * @param storeTimeout how long one commit may take
 * @param queueCapacity the maximum number of queued operations
 * @param failover how to handle agents that do not re-register
 * @param unknownAgents what is done with an agent that the registry does not know
 * @param election the leader election settings
 * @param logLevel how much to log
 * @param setAside records to set aside if they are unreadable
 * @param retention the backup and audit settings
 * @param access the HTTP access control settings
 */
public record MasterFlags(
    StorageProvider storage,
    StorageSettings settings,
    WorkDirectory workDirectory,
    InetAddress ip,
    int port,
    Duration fetchTimeout,
    Duration storeTimeout,
    int queueCapacity,
    FailoverOptions failover,
    RegisterAgent.Unknown unknownAgents,
    ElectionFlags election,
    LogLevel logLevel,
    Set<RecordKey> setAside,
    RetentionFlags retention,
    AccessRules access) {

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
  static final StorageOption<InetAddress> IP =
      StorageOption.of("ip", "ADDRESS", "Address to listen on.", MasterFlags::readAddress)
          .orElse("127.0.0.1");
  static final StorageOption<Integer> PORT =
      StorageOption.integer("port", "Port to listen on; 0 picks a free one.", 0, 65_535)
          .orElse("5050");
  static final StorageOption<Duration> FETCH_TIMEOUT =
      StorageOption.duration(
              "registry_fetch_timeout", "How long recovery may run without progress.")
          .orElse("1mins");
  static final StorageOption<Duration> STORE_TIMEOUT =
      StorageOption.duration("registry_store_timeout", "How long one commit may take.")
          .orElse("20secs");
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
  static final StorageOption<LogLevel> LOG_LEVEL =
      StorageOption.choice("log_level", "Level of the log on standard error.", LogLevel.class)
          .orElse("info");
  static final StorageOption<Path> FLAGS_FILE =
      StorageOption.path("flags_file", "File with one name=value per line; # starts a comment.");

  static final List<StorageOption<?>> OPTIONS =
      Stream.of(
              List.of(REGISTRY, WORK_DIR, REGISTRY_NAME, IP, PORT),
              ElectionFlags.OPTIONS,
              AccessFlags.OPTIONS,
              List.of(FETCH_TIMEOUT, STORE_TIMEOUT, QUEUE_CAPACITY, SET_ASIDE),
              FailoverFlags.OPTIONS,
              RetentionFlags.OPTIONS,
              List.of(LOG_LEVEL, FLAGS_FILE))
          .<StorageOption<?>>flatMap(List::stream)
          .toList();

  /** Flags for the warm-up server: a free loopback port, open to every agent. */
  public MasterFlags forWarmUp() {
    return new MasterFlags(
        storage,
        settings,
        workDirectory,
        InetAddress.getLoopbackAddress(),
        0,
        fetchTimeout,
        storeTimeout,
        queueCapacity,
        failover,
        RegisterAgent.Unknown.ADMIT,
        election,
        logLevel,
        Set.of(),
        RetentionFlags.NOTHING,
        AccessRules.OPEN);
  }

  static InetAddress readAddress(String text) {
    try {
      // Accept only IP literals, so that parsing a flag never queries DNS.
      if (text.matches("[0-9.]+|[0-9a-fA-F:.%]*:[0-9a-zA-Z:.%]*")) {
        return InetAddress.getByName(text);
      }
    } catch (UnknownHostException e) {
      throw new IllegalArgumentException(notAnAddress(text), e);
    }
    throw new IllegalArgumentException(notAnAddress(text));
  }

  private static String notAnAddress(String text) {
    return "an IP address such as 127.0.0.1 is needed; got '" + text + "'";
  }
}
