package io.registrar.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Lets a listener bean's thread finish closing the context. That thread is a daemon, and the end of
 * the term interrupts it, which would cut short the web server's drain and every other later wait.
 */
final class ClosingListener implements BeanFactoryPostProcessor, DisposableBean {
  private volatile @Nullable Thread thread;
  private boolean interrupted; // only the closing thread uses this

  /** Is called on the listener's thread, before the term ends. */
  void begin(ConfigurableApplicationContext context) {
    if (context.isClosed()) { // a mere stop() destroys no bean, so the interrupt would be lost
      thread = Thread.currentThread();
      KeepAlive.whileCallerCloses(context);
    }
  }

  /** Keeps the listener's interrupt until {@link #destroy}. Does nothing on any other thread. */
  void deferInterrupt() {
    if (Thread.currentThread().equals(thread)) {
      interrupted |= Thread.interrupted();
    }
  }

  /** Spring creates a post-processor before the application's beans, and so destroys it last. */
  @Override
  public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {}

  /** A listener that loops needs its interrupt to learn that the term is over. */
  @Override
  public void destroy() {
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
