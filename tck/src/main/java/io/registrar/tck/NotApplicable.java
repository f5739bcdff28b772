package io.registrar.tck;

import org.opentest4j.TestAbortedException;

/** A rule does not apply to this storage, or needs a fault that it does not offer. */
final class NotApplicable extends TestAbortedException {
  private static final long serialVersionUID = 1L;

  NotApplicable(String reason) {
    this("not applicable: ", reason);
  }

  private NotApplicable(String prefix, String reason) {
    super(prefix + reason);
  }

  /** The test found nothing wrong, but the condition that it is about never occurred. */
  static NotApplicable notDecided(String reason) {
    return new NotApplicable("not decided: ", reason);
  }
}
