package io.registrar.tck.fault.internal;

import java.time.Duration;
import java.util.Optional;

/** [Internal] The clock and the machine's load, from the moment at which a call began. */
public interface CallWatch {
  /** The timing of the call, which has just ended. */
  CallTime timeOf(String call, Duration limit);

  /** Describes any CPU starvation since the call began, looking back one minute at most. */
  Optional<String> starvation();
}
