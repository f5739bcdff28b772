package io.registrar.internal.elector.settings;

import io.registrar.internal.base.option.OptionNames;
import io.registrar.internal.base.option.OptionTexts;
import io.registrar.internal.elector.crash.CrashAddress;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.ElectorBuilder;
import io.registrar.spi.OptionSpelling;
import io.registrar.spi.RecordKey;
import io.registrar.spi.RegistryName;
import io.registrar.spi.StorageOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The elector's own options, as they were given in a map or as flags. Their defaults are only
 * shown: an option that was not given leaves the builder as the program has set it.
 */
public record ElectorOptions(Map<String, String> texts, OptionSpelling spelling)
    implements OptionTexts {
  public static final StorageOption<RegistryName> REGISTRY_NAME =
      StorageOption.of(
              "registry_name",
              "NAME",
              "Name of the registry within the storage.",
              RegistryName::new)
          .orElse(RegistryName.DEFAULT.text());

  public static final StorageOption<Duration> FETCH_TIMEOUT =
      StorageOption.duration(
              "registry_fetch_timeout",
              "How long opening the storage may take, and recovery may run without progress.")
          .orElse("1mins");

  public static final StorageOption<Duration> STORE_TIMEOUT =
      StorageOption.duration("registry_store_timeout", "How long one commit may take.")
          .orElse("20secs");

  public static final StorageOption<Duration> OPERATION_LIMIT =
      StorageOption.duration(
          "registry_operation_limit",
          "How long one operation may block before the leader gives up the lead.");

  public static final StorageOption<Integer> QUEUE_CAPACITY =
      StorageOption.integer(
              "registry_queue_capacity",
              "Maximum number of queued operations; further ones are refused as busy.",
              1,
              10_000_000)
          .orElse("10000");

  public static final StorageOption<Set<RecordKey>> SET_ASIDE =
      StorageOption.of(
          "registry_set_aside",
          "KIND/ID,...",
          "Records to set aside, not delete, if this master cannot read them.",
          RecordNames::read);

  public static final StorageOption<Duration> AUDIT_RETENTION =
      StorageOption.duration(
              "audit_retention",
              "Minimum time for which the history keeps operator and policy decisions.")
          .orElse("90days");

  public static final StorageOption<Duration> COPY_AGE =
      StorageOption.duration(
              "standby_copy_age",
              "Age at which a read or a watch refreshes a standby's copy, if following the storage"
                  + " has not.")
          .orElse("5secs");

  public static final StorageOption<AfterLostLead> AFTER_LOST_LEAD =
      StorageOption.choice(
              "after_lost_lead",
              "Whether to exit or return to standby after losing, or failing to take,"
                  + " leadership.",
              AfterLostLead.class)
          .orElse("standby");

  public static final StorageOption<String> CRASH_DETECTION =
      StorageOption.of(
          "crash_detection",
          "HOST:PORT",
          "Address of a port by which standbys notice this master's crash at once, on jdbc and"
              + " zookeeper. After a comma, the address that they connect to, if it differs.",
          text -> CrashAddress.parse(text).toString());

  public static final StorageOption<Boolean> NEVER_LEAD =
      OptionTexts.flag(
          "never_lead",
          "Never stand for election, even if no other master is left. The master still serves"
              + " reads, and votes on the replicated log.");

  public static final List<StorageOption<?>> ALL =
      List.of(
          REGISTRY_NAME,
          FETCH_TIMEOUT,
          STORE_TIMEOUT,
          OPERATION_LIMIT,
          QUEUE_CAPACITY,
          SET_ASIDE,
          AUDIT_RETENTION,
          COPY_AGE,
          AFTER_LOST_LEAD,
          CRASH_DETECTION,
          NEVER_LEAD);

  private static final List<String> NAMES = ALL.stream().map(StorageOption::name).toList();

  /** Removes the elector's options from a map, in which those of the storage remain. */
  public static ElectorOptions takeFrom(Map<String, String> given, OptionSpelling spelling) {
    Map<String, String> own = new HashMap<>(given);
    own.keySet().removeIf(written -> !NAMES.contains(OptionNames.normal(written)));
    given.keySet().removeAll(own.keySet());
    return new ElectorOptions(new OptionNames("the elector", NAMES, spelling).match(own), spelling);
  }

  @Override
  public <T> Optional<T> find(StorageOption<T> option) {
    return Optional.ofNullable(texts.get(option.name())).map(text -> option.read(text, spelling));
  }

  /**
   * @throws IllegalArgumentException naming an option that is malformed
   */
  public ElectorBuilder applyTo(ElectorBuilder builder) {
    find(REGISTRY_NAME).map(RegistryName::text).ifPresent(builder::name);
    find(COPY_AGE).ifPresent(builder::copyAge);
    find(AFTER_LOST_LEAD).ifPresent(builder::afterLostLead);
    find(CRASH_DETECTION).ifPresent(builder::crashDetection);
    if (get(NEVER_LEAD)) {
      builder.neverLead();
    }
    return builder.options(
        options -> {
          find(FETCH_TIMEOUT).ifPresent(options::fetchTimeout);
          find(STORE_TIMEOUT).ifPresent(options::storeTimeout);
          find(OPERATION_LIMIT).ifPresent(options::operationLimit);
          find(QUEUE_CAPACITY).ifPresent(options::queueCapacity);
          find(SET_ASIDE).ifPresent(options::setAside);
          find(AUDIT_RETENTION).ifPresent(options::decisionsKept);
        });
  }
}
