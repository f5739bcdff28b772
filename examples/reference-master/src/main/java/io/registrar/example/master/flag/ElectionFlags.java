package io.registrar.example.master.flag;

import io.registrar.leader.AfterLostLead;
import io.registrar.spi.StorageOption;
import java.time.Duration;
import java.util.List;

/**
 * The flags for leader election.
 *
 * @param copyAge the age at which a standby refreshes its copy of the records
 * @param afterLostLead what the master does after losing leadership
 */
public record ElectionFlags(Duration copyAge, AfterLostLead afterLostLead) {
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

  static final List<StorageOption<?>> OPTIONS = List.of(COPY_AGE, AFTER_LOST_LEAD);

  static ElectionFlags read(FlagTexts texts) {
    return new ElectionFlags(texts.get(COPY_AGE), texts.get(AFTER_LOST_LEAD));
  }
}
