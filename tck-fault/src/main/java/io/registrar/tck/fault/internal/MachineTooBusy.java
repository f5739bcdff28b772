package io.registrar.tck.fault.internal;

import org.opentest4j.TestAbortedException;

/** [Internal] A test applies, but could not be finished here and now; it has proved nothing. */
public final class MachineTooBusy extends TestAbortedException {
  private static final long serialVersionUID = 1L;

  public MachineTooBusy(String what) {
    super("the machine was too busy: " + what);
  }
}
