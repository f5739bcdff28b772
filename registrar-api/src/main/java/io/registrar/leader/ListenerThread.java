package io.registrar.leader;

import io.registrar.Registrar;
import io.registrar.internal.Daemons;
import io.registrar.internal.calls.CallSlot;
import io.registrar.internal.calls.Place;
import io.registrar.internal.commit.LeadingRegistrar;
import io.registrar.internal.commit.TopPackage;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread {@code leader}, which calls one term's {@code startLeading} and {@code stopLeading}.
 */
final class ListenerThread {
  private static final Logger LOG = LoggerFactory.getLogger(ListenerThread.class);

  private final LeaderListener listener;
  private final Registrar registrar;
  private final LeadingRegistrar inner;
  private final TermEnding ending;
  private final AfterLostLead choice;
  private final Thread thread = Daemons.unstarted("leader", this::lead);
  private final CompletableFuture<Optional<TermEnd>> stopped = new CompletableFuture<>();
  private final CompletableFuture<Boolean> returned = new CompletableFuture<>();
  private boolean starting = true; // guarded by this

  ListenerThread(
      LeaderListener listener, Registrar registrar, TermEnding ending, AfterLostLead choice) {
    this.listener = listener;
    this.registrar = registrar;
    this.inner = TopPackage.access().behind(registrar);
    this.ending = ending;
    this.choice = choice;
  }

  void start() {
    thread.start();
  }

  boolean isCurrent() {
    return Thread.currentThread() == thread;
  }

  /** Interrupts {@code startLeading}, and waits for {@code stopLeading}; empty if all went well. */
  Optional<TermEnd> stop(Duration limit) {
    synchronized (this) {
      if (starting) {
        thread.interrupt();
      }
    }
    CallSlot call = inner.calls().slot();
    call.enter(Place.LEADER_LISTENER, thread, Duration.ZERO);
    returned.thenRun(call::close);
    String late = "it has not stopped leading within " + limit.toSeconds() + " seconds";
    TermEnd stuck = TermEnd.fault("in the master", new IllegalStateException(late));
    return stopped
        .completeOnTimeout(Optional.of(stuck), limit.toNanos(), TimeUnit.NANOSECONDS)
        .join();
  }

  private void lead() {
    try {
      startLeading();
      synchronized (this) { // prevents further interrupts
        starting = false;
        Thread.interrupted();
      }
      stopLeading(ending.over.join());
    } finally {
      returned.complete(true);
    }
  }

  private void startLeading() {
    try {
      listener.startLeading(registrar);
    } catch (Throwable e) {
      try {
        if (inner.isFailing()) {
          // A work loop fails with its registrar, whose own end decides what comes next.
          LOG.debug("the master's work has failed with its registrar", e);
        } else if (ending.begin(TermEnd.fault("in the master, as it began to lead", e))) {
          failed("startLeading", e);
        } else {
          LOG.debug("the master was interrupted", e); // expected of a listener that blocks
        }
      } catch (OutOfMemoryError again) {
        ending.begin(TermEnd.UNEXPLAINED);
      }
    }
  }

  private void stopLeading(TermEnd why) {
    try {
      listener.stopLeading(why.end(choice));
      stopped.complete(Optional.empty());
    } catch (Throwable e) { // other JVM languages throw checked exceptions undeclared
      try {
        failed("stopLeading", e);
      } finally {
        stopped.complete(Optional.of(TermEnd.fault("in the master, as it stopped leading", e)));
      }
    }
  }

  private void failed(String method, Throwable failure) {
    inner.calls().threw(Place.LEADER_LISTENER, failure);
    LOG.error("the listener's {} has failed, which ends the elector", method, failure);
  }
}
