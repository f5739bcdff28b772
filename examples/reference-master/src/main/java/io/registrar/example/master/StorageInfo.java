package io.registrar.example.master;

import io.registrar.spi.MembershipAdmin;
import io.registrar.spi.Storage;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The storage that keeps the registry, and its members, where it has any. Thread-safe. */
@Singleton
public final class StorageInfo {
  private volatile @Nullable MembershipAdmin members;
  private volatile @Nullable Storage storage;

  @Inject
  StorageInfo() {}

  /** This storage is open now. */
  void observe(Storage opened) {
    storage = opened;
    members = opened instanceof MembershipAdmin admin ? admin : null;
  }

  /** Who changes the membership; empty if the storage has none, or is not open yet. */
  public Optional<MembershipAdmin> members() {
    return Optional.ofNullable(members);
  }

  /** The storage; empty if it is not open yet. */
  public Optional<Storage> storage() {
    return Optional.ofNullable(storage);
  }
}
