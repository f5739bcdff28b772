package io.registrar.admin.internal.http;

import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The HTTP thread pool, started and stopped with the server. */
public final class HttpThreads {
  private static final int MAX_THREADS = 64;
  private static final int MIN_THREADS = 8;

  private final QueuedThreadPool pool = new QueuedThreadPool(MAX_THREADS, MIN_THREADS);

  public HttpThreads() {
    pool.setName("http");
  }

  public QueuedThreadPool pool() {
    return pool;
  }
}
