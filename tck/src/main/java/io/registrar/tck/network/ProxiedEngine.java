package io.registrar.tck.network;

import io.registrar.tck.Faults;
import io.registrar.tck.StorageTarget;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * [Internal] What a backend offers to the trials.
 *
 * @param target has been opened once; the trials' registries are named after it
 * @param untouched gives a registry that shares with the others no more than the backend's tests do
 * @param address where the engine listens
 */
public record ProxiedEngine(
    StorageTarget target,
    Supplier<StorageTarget> untouched,
    InetSocketAddress address,
    Faults.Detour detour,
    Optional<Faults.ErrorReply> errors,
    Optional<Faults.Forgetting> forgetting) {

  /** The same engine, for trials whose registries are named after this target. */
  public ProxiedEngine withTarget(StorageTarget other) {
    return new ProxiedEngine(other, untouched, address, detour, errors, forgetting);
  }

  /** The registry of the trial with this number. */
  StorageTarget registry(int number) {
    String name = target.registry().text();
    // Keep the end of the name, which is the unique part.
    String stem = name.substring(Math.max(0, name.length() - 54));
    return target.named(stem + "-" + number);
  }

  /** The same engine behind a proxy. */
  ProxiedEngine at(InetSocketAddress proxy) {
    return new ProxiedEngine(target, untouched, proxy, detour, errors, forgetting);
  }

  /** Whether the backend has the hooks that the combination needs. */
  boolean allows(Combination it) {
    return (it.fault().aftermath != Fate.Aftermath.ERROR || errors.isPresent())
        && (!it.interference().forgets() || forgetting.isPresent());
  }
}
