package io.registrar.internal.elector.named;

import io.registrar.spi.support.Deadline;
import java.time.Duration;

/**
 * What a caller knows of its receipt at the leader. One call uses it at a time. Its age only keeps
 * a call from outliving the receipt; if the receipt is gone all the same, nothing runs in it.
 */
final class HeldSlot {
  /** A slot is used for so long after its last write, and then outlasts a call that is as long. */
  static final Duration USED = CallServer.SLOT_KEPT.dividedBy(3);

  String id = "";

  /** That of the latest run. */
  long number;

  Deadline usable = Deadline.after(Duration.ZERO);
}
