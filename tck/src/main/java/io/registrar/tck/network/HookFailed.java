package io.registrar.tck.network;

import io.registrar.tck.Faults;

/**
 * [Internal] A hook of {@link Faults} has not caused its fault. The test fails, but says nothing
 * about the storage, so the report shows it as not run.
 */
public final class HookFailed extends AssertionError {
  private static final long serialVersionUID = 1L;

  /**
   * Blames a hook.
   *
   * @param hook the method of {@link Faults} that was given it
   * @param what the rest of the sentence: what the hook did, and what it has to do
   */
  public HookFailed(String hook, String what) {
    super("the hook of Faults." + hook + " " + what);
  }

  /** The failure of a detour that bypasses the kit's proxy. */
  public static HookFailed idleDetour() {
    return new HookFailed(
        "withConnection",
        "sent no call through the proxy; its detour must lead to the proxy's address");
  }
}
