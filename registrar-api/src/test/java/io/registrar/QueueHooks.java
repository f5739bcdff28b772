package io.registrar;

import java.lang.reflect.Field;
import java.util.AbstractQueue;
import java.util.Iterator;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Stops a thread at a registrar's queue, where no code of an embedder runs that a test could use.
 * It finds the queue by the names of fields, so the packages of their classes do not matter.
 */
final class QueueHooks extends AbstractQueue<Object> {
  private static final Runnable NOTHING = () -> {};

  private final Queue<Object> queue;
  private final AtomicReference<Runnable> beforeAdding = new AtomicReference<>(NOTHING);
  private final AtomicReference<Runnable> beforeLooking = new AtomicReference<>(NOTHING);

  private QueueHooks(Queue<Object> queue) {
    this.queue = queue;
  }

  @SuppressWarnings("unchecked") // it only passes on what the registrar adds
  static QueueHooks in(Registrar registrar) throws ReflectiveOperationException {
    Object commits = field(registrar, "commits").get(registrar);
    Object submissions = field(commits, "queue").get(commits);
    Field waiting = field(submissions, "waiting");
    QueueHooks hooks = new QueueHooks((Queue<Object>) waiting.get(submissions));
    waiting.set(submissions, hooks);
    return hooks;
  }

  private static Field field(Object owner, String name) throws NoSuchFieldException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }

  /** Runs once, on the thread of the next submission that is accepted but not yet queued. */
  void beforeAdding(Runnable hook) {
    beforeAdding.set(hook);
  }

  /** Runs once, when the writer next looks for work. It then keeps no caller from committing. */
  void beforeTheWriterLooks(Runnable hook) {
    beforeLooking.set(hook);
  }

  @Override
  public boolean offer(Object submission) {
    beforeAdding.getAndSet(NOTHING).run();
    return queue.offer(submission);
  }

  @Override
  public boolean isEmpty() {
    beforeLooking.getAndSet(NOTHING).run();
    return queue.isEmpty();
  }

  @Override
  public Object poll() {
    return queue.poll();
  }

  @Override
  public Object peek() {
    return queue.peek();
  }

  @Override
  public Iterator<Object> iterator() {
    return queue.iterator();
  }

  @Override
  public int size() {
    return queue.size();
  }
}
