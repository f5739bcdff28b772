package io.registrar.tck;

import io.registrar.tck.fault.internal.MachineTooBusy;
import org.junit.jupiter.api.extension.ExtensionContext;

/** What JUnit is told of a test that could not be judged. The report says "not run" either way. */
final class NotRun {
  /** The system property, or configuration parameter of JUnit, that makes such a test fail. */
  static final String FAILS = "registrar.tck.failIfNotRun";

  private NotRun() {}

  /** A misspelt value counts as true, so that it cannot make a build green. */
  static Throwable outcome(MachineTooBusy busy, ExtensionContext context) {
    String setting = context.getConfigurationParameter(FAILS).orElse("false");
    return setting.strip().equalsIgnoreCase("false")
        ? busy
        : new AssertionError("not run, which " + FAILS + " forbids: " + busy.getMessage(), busy);
  }
}
