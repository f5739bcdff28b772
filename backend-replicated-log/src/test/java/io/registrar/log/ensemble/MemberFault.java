package io.registrar.log.ensemble;

import io.registrar.tck.fault.Deadline;
import io.registrar.tck.fault.SmallDisk;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A reversible fault of one member. */
enum MemberFault {
  /** SIGKILL; started again. */
  KILLED {
    @Override
    void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      victim.kill();
    }

    @Override
    void end(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      environment.startAgain(victim);
    }
  },
  /** SIGSTOP, SIGCONT. */
  STOPPED {
    @Override
    void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      victim.process().stop();
    }

    @Override
    void end(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      victim.process().resume();
    }
  },
  /** What it says to one other is lost; what it hears is not. */
  MUTE_TO_ONE {
    @Override
    void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      environment.network().cut(new NamespaceNetwork.Way(victim.id(), environment.next(victim)));
    }
  },
  /** What it says is lost; what it hears is not. */
  MUTE {
    @Override
    void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      environment.network().cut(new NamespaceNetwork.Way(victim.id(), environment.next(victim)));
      environment
          .network()
          .cut(new NamespaceNetwork.Way(victim.id(), environment.overNext(victim)));
    }
  },
  /** What it should hear is lost; what it says is not. */
  DEAF {
    @Override
    void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      environment.network().cut(new NamespaceNetwork.Way(environment.next(victim), victim.id()));
      environment
          .network()
          .cut(new NamespaceNetwork.Way(environment.overNext(victim), victim.id()));
    }
  },
  /** It and one other do not hear each other; both hear the third. */
  BRIDGED {
    @Override
    void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      environment.network().cut(new NamespaceNetwork.Way(victim.id(), environment.next(victim)));
      environment.network().cut(new NamespaceNetwork.Way(environment.next(victim), victim.id()));
    }
  },
  /** It hears nobody, and nobody hears it. */
  ALONE {
    @Override
    void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      MUTE.inject(victim, environment);
      DEAF.inject(victim, environment);
    }
  },
  /** Its disk runs full; with room again it is started again. Only for the member that has one. */
  DISK_FULL {
    @Override
    void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      SmallDisk disk = environment.smallDisk();
      disk.fillUntilFree(0);
      awaitItsEnd(victim, environment);
    }

    @Override
    void end(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      environment.smallDisk().makeRoom();
      victim.kill();
      environment.startAgain(victim);
    }
  },
  /** The next sync of each of its threads fails; started again. */
  SYNC_FAILED {
    @Override
    void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      Process strace =
          new ProcessBuilder(
                  "strace",
                  "-f",
                  "-qq",
                  "-p",
                  Long.toString(victim.process().pid()),
                  "-e",
                  "trace=fdatasync,fsync",
                  "-e",
                  "inject=fdatasync,fsync:error=EIO:when=1")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      awaitItsEnd(victim, environment);
      strace.destroy();
      if (!strace.waitFor(20, TimeUnit.SECONDS)) {
        strace.destroyForcibly();
      }
    }

    @Override
    void end(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
      victim.kill();
      environment.startAgain(victim);
    }
  };

  private static final Duration LONGEST = Duration.ofSeconds(6);

  abstract void inject(WorkingMember victim, EnsembleEnvironment environment) throws Exception;

  /** Takes the harm back; the network is healed as one, after all. */
  void end(WorkingMember victim, EnsembleEnvironment environment) throws Exception {
    // Nothing of its own is left to be done.
  }

  /** A replica whose store has failed says so, and its process lives. It may have had no write. */
  private static void awaitItsEnd(WorkingMember victim, EnsembleEnvironment environment)
      throws IOException {
    Deadline longest = Deadline.after(LONGEST);
    while (!longest.hasPassed()) {
      if (victim.process().errorText().contains("is stopped until it is reopened")) {
        environment.count("a replica ended, its process lived: " + victim.process().isAlive());
        return;
      }
      LockSupport.parkNanos(10_000_000);
    }
  }
}
