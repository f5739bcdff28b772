package io.registrar.leader.foreign;

import io.registrar.Outcome;
import io.registrar.Registrar;
import io.registrar.RegistrarObserver;
import io.registrar.RegistrarOptions;
import io.registrar.leader.LeaderElector;
import io.registrar.leader.LeaderEnd;
import io.registrar.leader.LeaderListener;
import io.registrar.leader.foreign.Trap.Place;
import io.registrar.memory.SharedMemory;
import io.registrar.record.Codec;
import io.registrar.record.JsonCodec;
import io.registrar.record.RecordIndex;
import io.registrar.record.RecordType;
import io.registrar.spi.ChangeFeed;
import io.registrar.spi.Election;
import io.registrar.spi.Leadership;
import io.registrar.spi.Storage;
import io.registrar.spi.StorageSession;
import io.registrar.spi.UnavailableException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A master whose callbacks and storage calls all pass through a {@link Trap}. */
final class TrappedMaster implements LeaderListener, RegistrarObserver {
  private static final Map<String, Place> STORAGE_CALLS =
      Map.of(
          "Storage.read", Place.READ,
          "Storage.acquire", Place.ACQUIRE,
          "Storage.close", Place.CLOSE,
          "StorageSession.commit", Place.COMMIT,
          "ChangeFeed.next", Place.FEED,
          "Election.campaign", Place.CAMPAIGN,
          "Leadership.awaitEnd", Place.AWAIT_END,
          "Leadership.resign", Place.RESIGN);
  private static final JsonCodec<Item> JSON = JsonCodec.of(Item.class);

  record Item(String id, Optional<Instant> at) {}

  static final RecordType<Item> PLAIN = RecordType.of("item", JSON, Item::id);

  final LeaderElector elector;
  final RecordType<Item> type;

  /** The failures that were reported to a caller, and so need not show in the log or the health. */
  final Queue<Throwable> toldToCallers = new ConcurrentLinkedQueue<>();

  private final Trap trap;
  private final RecordIndex<Item> index;
  private final AtomicInteger items = new AtomicInteger();
  private volatile Registrar last;
  private volatile Registrar started;

  TrappedMaster(Trap trap, SharedMemory memory, Path work) {
    this.trap = trap;
    type =
        RecordType.<Item>of("item", new TrappedCodec(), it -> after(Place.ID_FUNCTION, it.id()))
            .expiring(it -> after(Place.STAMP_FUNCTION, it.at()), Duration.ofMillis(1))
            .onExpiry(it -> edit -> after(Place.ON_EXPIRY, true));
    index = RecordIndex.of(type, it -> after(Place.INDEX_FUNCTION, Set.of("all")));
    CompletableFuture<String> address = new CompletableFuture<>();
    elector =
        LeaderElector.on(
                "memory", work, () -> trapped(Storage.class, after(Place.OPEN, memory).open()))
            .types(type)
            .address(address)
            .listener(this)
            .options(it -> withLimits(it).observer(this))
            .start();
    trap.callsBackBy(this::callBack);
    elector.watch(type, update -> trap.at(Place.WATCH_LISTENER));
    address.complete("trapped");
  }

  private RegistrarOptions.Builder withLimits(RegistrarOptions.Builder options) {
    return (trap.needsLimit() ? options.operationLimit(Duration.ofSeconds(3)) : options)
        .storeTimeout(Duration.ofSeconds(2))
        .fetchTimeout(Duration.ofSeconds(2))
        .trustedClock(Clock.systemUTC());
  }

  /** Puts an item that stays and one that expires at once. Completes when both are answered. */
  CompletableFuture<?> work(Registrar registrar) {
    CompletableFuture<Boolean> callbackAttached = new CompletableFuture<>();
    var outcome =
        registrar
            .apply(
                edit -> {
                  callbackAttached.join();
                  trap.at(Place.OPERATION);
                  edit.put(type, new Item("stays" + items.incrementAndGet(), Optional.empty()));
                  edit.put(type, new Item("expires", Optional.of(edit.now())));
                  return edit.lookUp(index, "all");
                })
            .thenAccept(this::answered)
            .whenComplete(
                (done, failure) -> Optional.ofNullable(failure).ifPresent(toldToCallers::add));
    callbackAttached.complete(true);
    return outcome;
  }

  private void answered(Outcome<?> outcome) {
    if (outcome instanceof Outcome.Refused<?> refused) {
      toldToCallers.add(new IllegalStateException(refused.reason()));
    }
    trap.at(Place.CALLBACK);
  }

  /** Any of these may be refused, but none may hang. */
  private void callBack() {
    elector.health();
    elector.observe(RegistrarObserver.NONE).close();
    try {
      elector.leader();
      elector.current(Duration.ofMillis(200));
    } catch (UnavailableException | IllegalStateException | InterruptedException e) {
      toldToCallers.add(e);
    }
    elector.registrar().ifPresent(registrar -> registrar.apply(edit -> true));
    elector.handOver();
  }

  @Override
  public void startLeading(Registrar registrar) {
    last = registrar;
    trap.at(Place.START_LEADING);
    started = registrar;
  }

  boolean hasStartedLeading() {
    return elector.registrar().filter(it -> it == started).isPresent();
  }

  @Override
  public void stopLeading(LeaderEnd why) {
    work(last);
    trap.at(Place.STOP_LEADING);
  }

  @Override
  public void standBy() {
    trap.at(Place.STAND_BY);
  }

  @Override
  public void recovered(Duration fetch, long records, long bytes) {
    trap.at(Place.OBSERVER_RECOVERED);
  }

  @Override
  public void answered(BatchReport report) {
    trap.at(Place.OBSERVER_ANSWERED);
  }

  private <T> T after(Place place, T result) {
    trap.at(place);
    return result;
  }

  private final class TrappedCodec implements Codec<Item> {
    @Override
    public Item decode(byte[] bytes) {
      return after(Place.DECODE, JSON).decode(bytes);
    }

    @Override
    public byte[] encode(Item value, byte[] previous) {
      return after(Place.ENCODE, JSON).encode(value, previous);
    }
  }

  private <T> T trapped(Class<T> type, Object target) {
    InvocationHandler handler =
        (proxy, method, arguments) -> {
          Optional.ofNullable(STORAGE_CALLS.get(type.getSimpleName() + "." + method.getName()))
              .ifPresent(trap::at);
          try {
            return trappedResult(method.getReturnType(), method.invoke(target, arguments));
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
  }

  private Object trappedResult(Class<?> type, Object result) {
    if (result instanceof Optional<?> maybe && maybe.orElse(null) instanceof Leadership won) {
      return Optional.of(trapped(Leadership.class, won));
    }
    boolean traps = List.of(StorageSession.class, ChangeFeed.class, Election.class).contains(type);
    return traps ? trapped(type, result) : result;
  }
}
