package io.registrar.simulation.scenario;

import static io.registrar.simulation.Run.MINUTE;

import io.registrar.leader.RegistryCopy;
import io.registrar.record.Registry;
import io.registrar.simulation.Promise;
import io.registrar.simulation.Run;
import io.registrar.spi.UnavailableException;
import java.net.SocketException;
import java.time.Duration;

/** Clients that read an instance's copy, and the current records. */
final class Readers {
  private final Run run;
  private final Cluster cluster;
  private final Model model;
  private final Clients clients;

  Readers(Cluster cluster, Clients clients) {
    this.run = cluster.run;
    this.cluster = cluster;
    this.model = cluster.model;
    this.clients = clients;
  }

  void read() {
    Instance at = cluster.anyInstance();
    readCopy(at);
    readCurrent(at);
  }

  private void readCopy(Instance at) {
    long start = run.now();
    at.ask(
            "a copy",
            Duration.ofMinutes(2),
            elector -> {
              RegistryCopy copy = elector.copy();
              long version = copy.registry().version();
              long then = model.acknowledged(start - copy.age().toNanos() / 1000 * 1001 - 1000);
              run.check(
                  version >= then,
                  Promise.A_COPY_IS_NO_OLDER_THAN_ITS_AGE,
                  at.process.name,
                  then,
                  version,
                  copy.age());
              model.requireRecords(copy.registry(), at.program.schema());
              return true;
            })
        .exceptionally(this::requireListed);
  }

  private void readCurrent(Instance at) {
    Duration timeout = clients.anyTimeout();
    long start = run.now();
    long least = model.acknowledged(start);
    boolean mustSucceed = clients.calm;
    at.ask(
            "a current read",
            timeout,
            elector -> {
              Registry registry = elector.current(timeout);
              run.note("current read", registry.version());
              run.check(
                  registry.version() >= least,
                  Promise.CURRENT_HAS_ALL_THAT_WAS_ACKNOWLEDGED,
                  at.process.name,
                  least,
                  registry.version());
              model.requireRecords(registry, at.program.schema());
              model.acknowledge(registry.version());
              return true;
            })
        .exceptionally(
            why -> {
              run.note("current read fails", at.process.name);
              run.check(!mustSucceed, Promise.ALL_WORKS_ONCE_THE_FAULTS_HAVE_ENDED, why);
              boolean excused =
                  why instanceof SocketException
                      || !at.serves()
                      || cluster.newest > at.program.version()
                      || start
                          < cluster.excuses.hinderedUntil()
                              + (model.backend.hasHeadLookup() ? 0 : 2 * MINUTE)
                      || timeout.toSeconds() < 2;
              run.check(
                  excused,
                  Promise.CURRENT_WORKS_WHILE_THE_STORAGE_DOES,
                  at.process.name,
                  timeout,
                  why);
              return requireListed(why);
            })
        .join();
  }

  private boolean requireListed(Throwable why) {
    run.check(
        why instanceof UnavailableException || why instanceof SocketException,
        Promise.A_CALL_THROWS_ONLY_WHAT_THE_MANUAL_LISTS,
        why,
        Run.where(why.getStackTrace()));
    return false;
  }
}
