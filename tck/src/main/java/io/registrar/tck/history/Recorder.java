package io.registrar.tck.history;

import java.io.PrintStream;
import java.util.Collection;

/** Records the clients' calls. Called by many threads. */
interface Recorder {
  /** A commit is about to be made; its outcome is not known yet. */
  default void begun(Call.Commit commit) {}

  void ended(Call call);

  /** Collects completed calls, for a process that is not killed during one. */
  static Recorder into(Collection<Call> calls) {
    return calls::add;
  }

  /** Prints each call as a line, before and after it. */
  static Recorder onto(PrintStream out) {
    return new Recorder() {
      @Override
      public void begun(Call.Commit commit) {
        out.println(CallText.write(commit));
      }

      @Override
      public void ended(Call call) {
        out.println(CallText.write(call));
      }
    };
  }
}
