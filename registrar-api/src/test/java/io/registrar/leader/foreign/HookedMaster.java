package io.registrar.leader.foreign;

import io.registrar.Registrar;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.foreign.TrappedMaster.Item;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Codec;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordType;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;

/** Starts masters in memory that run a hook at each call of one place. */
record HookedMaster(Site site, Runnable hook) implements RegistrarObserver, Codec<Item> {
  enum Site {
    OPERATION,
    CALLBACK,
    STAMP,
    OBSERVER,
    COMMIT,
    DECODE
  }

  private static final JsonCodec<Item> JSON = JsonCodec.of(Item.class);

  RecordType<Item> type() {
    return RecordType.<Item>of("item", this, Item::id)
        .expiring(
            it -> {
              at(Site.STAMP);
              return it.at();
            },
            Duration.ofHours(1));
  }

  LeaderElector start(
      Path work,
      SharedMemory memory,
      RecordType<Item> type,
      UnaryOperator<RegistrarOptions.Builder> limits) {
    return LeaderElector.on("memory", work, () -> hooked(Storage.class, memory.open()))
        .types(type)
        .options(it -> limits.apply(it).trustedClock(Clock.systemUTC()).observer(this))
        .start();
  }

  /** Puts an item, with a callback that is attached before the operation ends. */
  CompletableFuture<?> put(Registrar registrar, RecordType<Item> type, String id) {
    CompletableFuture<Boolean> attached = new CompletableFuture<>();
    var done =
        registrar
            .apply(
                edit -> {
                  attached.join();
                  at(Site.OPERATION);
                  edit.put(type, new Item(id, Optional.of(edit.now())));
                  return true;
                })
            .thenRun(() -> at(Site.CALLBACK));
    attached.complete(true);
    return done;
  }

  private void at(Site here) {
    if (here == site) {
      hook.run();
    }
  }

  @Override
  public void answered(BatchReport report) {
    at(Site.OBSERVER);
  }

  @Override
  public Item decode(byte[] bytes) {
    at(Site.DECODE);
    return JSON.decode(bytes);
  }

  @Override
  public byte[] encode(Item value, byte[] previous) {
    return JSON.encode(value, previous);
  }

  private <T> T hooked(Class<T> type, Object target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          if (method.getName().equals("commit")) {
            at(Site.COMMIT);
          }
          try {
            Object result = method.invoke(target, arguments);
            return method.getReturnType() == StorageSession.class
                ? hooked(StorageSession.class, result)
                : result;
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }
}
