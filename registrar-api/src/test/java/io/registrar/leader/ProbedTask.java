package io.registrar.leader;

import io.registrar.Registrar;
import io.registrar.RegistryEdit;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A periodic task with configurable behaviour, which records its runs. */
final class ProbedTask implements LeaderTask {
  enum Doing {
    RESTING,
    WORKING,
    DEAF,
    THROWING,
    WRITING
  }

  final Doing doing;
  final Set<Registrar> terms = ConcurrentHashMap.newKeySet();
  final AtomicInteger runs = new AtomicInteger();
  final CompletableFuture<Thread> thread = new CompletableFuture<>();
  final CompletableFuture<Boolean> released = new CompletableFuture<>();
  private final AtomicInteger running = new AtomicInteger();
  volatile boolean overlapped;

  ProbedTask(Doing doing) {
    this.doing = doing;
  }

  LeaderListener listener() {
    return LeaderListener.every(
        doing == Doing.RESTING ? Duration.ofDays(1) : Duration.ofMillis(50), this);
  }

  @Override
  public void run(Registrar registrar) throws Exception {
    if (running.incrementAndGet() > 1) {
      overlapped = true;
    }
    try {
      runs.incrementAndGet();
      terms.add(registrar);
      thread.complete(Thread.currentThread());
      switch (doing) {
        case RESTING -> {}
        case WORKING -> released.get();
        case DEAF -> released.join();
        case THROWING -> throw new IOException("the mail is away");
        case WRITING -> registrar.applyAndWait(RegistryEdit::fencingToken).result();
      }
    } finally {
      running.decrementAndGet();
    }
  }
}
