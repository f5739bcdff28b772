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

/** Opens a storage in which a test can make the next call of a given method fail. */
public final class FaultInjectingStorage implements StorageSource {
  final AtomicInteger opened = new AtomicInteger();
  public final Queue<String> calls = new ConcurrentLinkedQueue<>();
  private final StorageSource inner;
  private final AtomicReference<@Nullable Fault> next = new AtomicReference<>();

  public FaultInjectingStorage(StorageSource inner) {
    this.inner = inner;
  }

  private record Fault(String method, StorageException failure) {}

  /** The next call of this method fails, once. */
  void inject(String method, StorageException failure) {
    next.set(new Fault(method, failure));
  }

  @Override
  public Storage open() throws StorageException {
    opened.incrementAndGet();
    return intercepted(Storage.class, inner.open());
  }

  private <T> T intercepted(Class<T> type, T target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          calls.add(method.getName());
          Fault fault = next.get();
          if (fault != null
              && fault.method().equals(method.getName())
              && next.compareAndSet(fault, null)) {
            throw fault.failure();
          }
          try {
            Object result = method.invoke(target, arguments);
            if (result instanceof Snapshot snapshot) {
              return intercepted(Snapshot.class, snapshot);
            }
            if (result instanceof Election election) {
              return intercepted(Election.class, election);
            }
            return result instanceof StorageSession session
                ? intercepted(StorageSession.class, session)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
