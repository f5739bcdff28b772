package io.registrar.server.master.flag;

import io.registrar.failover.FailoverOptions;
import io.registrar.failover.RateLimit;
import io.registrar.failover.RemovalShare;
import io.registrar.internal.base.option.OptionTexts;
import io.registrar.internal.tools.flag.FlagTexts;
import io.registrar.spi.StorageOption;
import java.time.Duration;
import java.util.List;

/** The flags for agent admission, re-registration and pruning. */
final class FailoverFlags {
  static final StorageOption<Duration> REREGISTER_TIMEOUT =
      StorageOption.duration(
              "agent_reregister_timeout", "How long agents have to re-register with a new leader.")
          .orElse("10mins");
  static final StorageOption<RemovalShare> REMOVAL_LIMIT =
      StorageOption.of(
              "recovery_agent_removal_limit",
              "PERCENT",
              "If a larger share of agents fails to re-register, mark none unreachable and"
                  + " exit with status 7.",
              RemovalShare::parse)
          .orElse("100%");
  static final StorageOption<RateLimit> REMOVAL_RATE =
      StorageOption.of(
          "agent_removal_rate_limit",
          "N/DURATION",
          "Rate at which missing agents are marked unreachable, such as 1/10mins;"
              + " unlimited if unset.",
          RateLimit::parse);
  static final StorageOption<Duration> GC_INTERVAL =
      StorageOption.duration(
              "registry_gc_interval", "How often unreachable and gone agents are pruned.")
          .orElse("15mins");
  static final StorageOption<Duration> MAX_AGE =
      StorageOption.duration(
              "registry_max_agent_age", "How long unreachable and gone agents are kept.")
          .orElse("2weeks");
  static final StorageOption<Integer> MAX_COUNT =
      StorageOption.integer(
              "registry_max_agent_count",
              "Maximum number of unreachable agents kept, and likewise of gone agents.",
              0,
              Integer.MAX_VALUE)
          .orElse("102400");
  static final StorageOption<Boolean> STRICT =
      OptionTexts.flag(
          "registry_strict",
          "Refuse unknown agents until an operator admits them with POST /agents/{id}/admit.");

  static final List<StorageOption<?>> OPTIONS =
      List.of(
          REREGISTER_TIMEOUT, REMOVAL_LIMIT, REMOVAL_RATE, GC_INTERVAL, MAX_AGE, MAX_COUNT, STRICT);

  private FailoverFlags() {}

  static FailoverOptions read(FlagTexts texts) {
    return new FailoverOptions(
        texts.get(REREGISTER_TIMEOUT),
        texts.get(REMOVAL_LIMIT),
        texts.find(REMOVAL_RATE),
        texts.get(GC_INTERVAL),
        texts.get(MAX_AGE),
        texts.get(MAX_COUNT));
  }
}
