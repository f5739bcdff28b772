package io.registrar.example.master;

import io.registrar.example.master.flag.MasterFlags;
import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** The storage that keeps the registry, and its members, where it has any. Thread-safe. */
@Singleton
public final class StorageInfo {
  private volatile @Nullable MembershipAdmin members;
  private volatile @Nullable Storage storage;

  private volatile StorageLocation location;
  private final List<Runnable> moveListeners = new CopyOnWriteArrayList<>();

  @Inject
  StorageInfo(MasterFlags flags) {
    location = new StorageLocation(flags.storage(), flags.settings());
  }

  /** The registry's current location, which differs from the flags after a move. */
  public StorageLocation location() {
    return location;
  }

  /** Runs the listener after each change of {@link #location}. */
  public void onMove(Runnable listener) {
    moveListeners.add(listener);
  }

  void movedTo(StorageLocation target) {
    location = target;
    moveListeners.forEach(Runnable::run);
  }

  /** Sets the open storage. */
  void observe(Storage opened) {
    storage = opened;
    members = opened instanceof MembershipAdmin admin ? admin : null;
  }

  /** The membership API; empty if the storage has none, or is not open yet. */
  public Optional<MembershipAdmin> members() {
    return Optional.ofNullable(members);
  }

  /** The storage; empty if it is not open yet. */
  public Optional<Storage> storage() {
    return Optional.ofNullable(storage);
  }
}
