package io.registrar.log.internal.transport.socket;

import io.registrar.internal.base.message.ThrottledLog;
import io.registrar.log.paxos.MemberId;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.slf4j.LoggerFactory;

/** Counts for {@code NetworkCounters}. Thread-safe. */
public final class NetworkMeter {
  public final LongAdder framesReceived = new LongAdder();
  public final LongAdder framesDropped = new LongAdder();
  private final Map<RejectReason, LongAdder> refused = new EnumMap<>(RejectReason.class);
  private final ThrottledLog log = newLog();

  public NetworkMeter() {
    for (RejectReason refusal : RejectReason.values()) {
      refused.put(refusal, new LongAdder());
    }
  }

  /** Counts a rejection and logs it, rate-limited per reason. */
  public void refused(RejectReason refusal, Object whom, String why) {
    LongAdder count = refused.get(refusal);
    if (count != null) {
      count.increment();
    }
    log.warn(refusal, "Refused a connection with {} ({}): {}", whom, refusal, why);
  }

  /** A log for warnings that peers can trigger. */
  public static ThrottledLog newLog() {
    return new ThrottledLog(
        LoggerFactory.getLogger("io.registrar.log.net"), Duration.ofSeconds(10));
  }

  /** Counts an outgoing frame that is dropped for exceeding the size limit. */
  public void tooLarge(MemberId to, int size, int limit) {
    framesDropped.increment();
    log.warn("too large", "Dropped a frame of {} bytes to {}: the limit is {}", size, to, limit);
  }

  public Map<RejectReason, Long> refusals() {
    Map<RejectReason, Long> sums = new EnumMap<>(RejectReason.class);
    refused.forEach((refusal, count) -> sums.put(refusal, count.sum()));
    return sums;
  }
}
