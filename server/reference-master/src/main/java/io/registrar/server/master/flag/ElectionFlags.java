package io.registrar.server.master.flag;

import io.registrar.admin.internal.config.AccessFlags;
import io.registrar.leader.AfterLostLead;
import io.registrar.leader.internal.crash.CrashAddress;
import io.registrar.spi.StorageOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The flags for leader election.
 *
 * @param copyAge the age at which a standby refreshes its copy of the records
 * @param afterLostLead what the master does after losing leadership
 * @param crashDetection where its port listens; empty if it is off
 * @param neverLeads whether the master stays out of the election for good
 */
public record ElectionFlags(
    Duration copyAge,
    AfterLostLead afterLostLead,
    Optional<String> crashDetection,
    boolean neverLeads) {
  static final StorageOption<Duration> COPY_AGE =
      StorageOption.duration(
              "standby_copy_age",
              "Age at which a read or a watch refreshes a standby's copy, if following the storage"
                  + " has not.")
          .orElse("5secs");

  static final StorageOption<AfterLostLead> AFTER_LOST_LEAD =
      StorageOption.choice(
              "after_lost_lead",
              "Whether to exit or return to standby after losing, or failing to take,"
                  + " leadership.",
              AfterLostLead.class)
          .orElse("exit");

  static final StorageOption<String> CRASH_DETECTION =
      StorageOption.of(
          "crash_detection",
          "HOST:PORT",
          "Address of a port by which standbys notice this master's crash at once, on jdbc and"
              + " zookeeper. After a comma, the address that they connect to, if it differs.",
          text -> CrashAddress.parse(text).toString());

  static final StorageOption<Boolean> NEVER_LEAD =
      AccessFlags.flag(
          "never_lead",
          "Never stand for election, even if no other master is left. The master still serves"
              + " reads, and votes on the replicated log.");

  static final List<StorageOption<?>> OPTIONS =
      List.of(COPY_AGE, AFTER_LOST_LEAD, CRASH_DETECTION, NEVER_LEAD);

  static ElectionFlags read(FlagTexts texts) {
    return new ElectionFlags(
        texts.get(COPY_AGE),
        texts.get(AFTER_LOST_LEAD),
        texts.find(CRASH_DETECTION),
        texts.get(NEVER_LEAD));
  }
}
