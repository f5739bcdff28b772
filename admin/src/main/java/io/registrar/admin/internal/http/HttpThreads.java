package io.registrar.admin.internal.http;

import io.registrar.internal.base.thread.ContextLoader;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.util.thread.QueuedThreadPool;

/** The server's pool of threads. */
public final class HttpThreads extends QueuedThreadPool {
  private static final int MAX_THREADS = 64;
  private static final int MIN_THREADS = 8;

  private final ContextLoader embedders = ContextLoader.current();
  private final ThreadLocal<Boolean> answering = ThreadLocal.withInitial(() -> false);

  public HttpThreads() {
    super(MAX_THREADS, MIN_THREADS);
    setName("http");
  }

  /**
   * Sends an answer, and lets this thread look for the connection's next request. Jetty would wake
   * one of the pool for that; not doing so gives many agents about 1.15 times the rate.
   *
   * <p>Only for a server whose first handlers never block, since they may then run on this thread.
   */
  public void answerAndResume(Runnable send) {
    answering.set(true);
    try {
      send.run();
    } finally {
      answering.set(false);
    }
  }

  /** Jetty gives them its own loader, but a repair runs the embedder's codecs. */
  @Override
  public Thread newThread(Runnable work) {
    return embedders.giveTo(super.newThread(work));
  }

  @Override
  public void execute(Runnable job) {
    if (job instanceof Connection && answering.get()) {
      answering.set(false);
      job.run();
    } else {
      super.execute(job);
    }
  }
}
