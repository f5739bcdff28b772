package io.registrar.zookeeper.internal.client;

import io.registrar.spi.DurationText;
import io.registrar.spi.OptionSpelling;
import java.time.Duration;
import java.util.Optional;

/**
 * The time after which the servers expire a silent client's session. They silently clamp the
 * requested value to their own bounds.
 *
 * @param asked the requested timeout
 * @param granted the effective timeout
 */
record SessionTimeout(Duration asked, Duration granted) {
  /** A warning for the operator; empty if the requested timeout was granted. */
  Optional<String> difference(OptionSpelling spelling) {
    int longer = Long.compare(granted.toMillis(), asked.toMillis());
    return longer == 0
        ? Optional.empty()
        : Optional.of(
            "a ZooKeeper session timeout of "
                + DurationText.format(granted)
                + " applies instead of the "
                + DurationText.format(asked)
                + " of "
                + spelling.of("zk_session_timeout")
                + ": the servers allow no "
                + (longer > 0
                    ? "less (their minSessionTimeout, which is twice their tickTime unless set)"
                    : "more (their maxSessionTimeout, which is 20 times their tickTime unless"
                        + " set)"));
  }
}
