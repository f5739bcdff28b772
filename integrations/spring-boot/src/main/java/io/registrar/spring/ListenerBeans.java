package io.registrar.spring;

import io.registrar.Registrar;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Gives each listener a thread for the term, so that each may block as if it were the only one. */
final class ListenerBeans implements LeaderListener {
  volatile List<LeaderListener> listeners = List.of(); // set later: they may need the elector
  private final List<Function<LeaderEnd, CompletableFuture<?>>> stops = new ArrayList<>();

  @Override
  public void startLeading(Registrar registrar) throws Exception {
    stops.clear();
    var failure = new CompletableFuture<Void>();
    for (LeaderListener listener : listeners) {
      var thread = Executors.newSingleThreadExecutor(ListenerBeans::daemon);
      var begun = new CompletableFuture<Void>();
      Runnable start =
          () -> {
            begun.complete(null);
            try {
              listener.startLeading(registrar);
            } catch (Throwable e) {
              failure.completeExceptionally(e);
            }
          };
      var starting = thread.submit(start);
      begun.join(); // or it could be stopped without having been started
      stops.add(
          why -> {
            starting.cancel(true);
            var stopped = CompletableFuture.runAsync(() -> listener.stopLeading(why), thread);
            thread.shutdown();
            return stopped;
          });
    }
    failure.get(); // interrupted when the term ends
  }

  @Override
  public void stopLeading(LeaderEnd why) {
    var all = stops.stream().map(stop -> stop.apply(why));
    CompletableFuture.allOf(all.toArray(CompletableFuture<?>[]::new)).join();
  }

  @Override
  public void standBy() {
    listeners.forEach(LeaderListener::standBy);
  }

  @Override
  public void rehearse(Registrar registrar) throws Exception {
    for (LeaderListener listener : listeners) {
      listener.rehearse(registrar);
    }
  }

  private static Thread daemon(Runnable task) {
    Thread thread = new Thread(task, "leader-listener");
    thread.setDaemon(true);
    return thread;
  }
}
