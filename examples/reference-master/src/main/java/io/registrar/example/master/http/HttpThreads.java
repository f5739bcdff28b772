package io.registrar.example.master.http;

import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The HTTP thread pool, started and stopped with the server. */
@Singleton
final class HttpThreads {
  private static final int MAX_THREADS = 64;
  private static final int MIN_THREADS = 8;

  private final QueuedThreadPool pool = new QueuedThreadPool(MAX_THREADS, MIN_THREADS);

  @Inject
  HttpThreads() {
    pool.setName("http");
  }

  QueuedThreadPool pool() {
    return pool;
  }
}
