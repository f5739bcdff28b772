package io.registrar.leader;

import io.registrar.spi.Election;
import io.registrar.spi.Snapshot;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageException;
import io.registrar.spi.StorageSession;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Opens a storage whose next call of one name fails as the test wishes. */
final class StruckStorage implements StorageSource {
  final AtomicInteger opened = new AtomicInteger();
  final Queue<String> calls = new ConcurrentLinkedQueue<>();
  private final StorageSource inner;
  private final AtomicReference<@Nullable Blow> next = new AtomicReference<>();

  StruckStorage(StorageSource inner) {
    this.inner = inner;
  }

  private record Blow(String method, StorageException failure) {}

  /** The next call of this method fails, once. */
  void strike(String method, StorageException failure) {
    next.set(new Blow(method, failure));
  }

  @Override
  public Storage open() throws StorageException {
    opened.incrementAndGet();
    return struck(Storage.class, inner.open());
  }

  private <T> T struck(Class<T> type, T target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          calls.add(method.getName());
          Blow blow = next.get();
          if (blow != null
              && blow.method().equals(method.getName())
              && next.compareAndSet(blow, null)) {
            throw blow.failure();
          }
          try {
            Object result = method.invoke(target, arguments);
            if (result instanceof Snapshot snapshot) {
              return struck(Snapshot.class, snapshot);
            }
            if (result instanceof Election election) {
              return struck(Election.class, election);
            }
            return result instanceof StorageSession session
                ? struck(StorageSession.class, session)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
