package io.registrar.internal.leading;

import io.registrar.Operation;
import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.internal.commit.Exceptions;
import io.registrar.internal.edit.DraftOperation;
import io.registrar.internal.recovery.KnownRecords;
import io.registrar.internal.recovery.RegistrarSetup;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.spi.Storage;
import java.lang.invoke.MethodHandles;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** What the package {@code io.registrar} lets the library's other packages do, and nobody else. */
public abstract class TopPackage extends Exceptions {
  private static volatile @Nullable TopPackage installed;

  /** The initializer of {@link Registrar} makes the only instance. */
  protected TopPackage() {}

  public static void install(TopPackage access) {
    makeWith(access);
    installed = access;
  }

  public static TopPackage access() {
    if (installed == null) {
      try {
        MethodHandles.lookup().ensureInitialized(Registrar.class);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("Registrar is not public", e);
      }
    }
    return Objects.requireNonNull(installed);
  }

  /** No lease expires in the result before {@link LeadingRegistrar#handedOut}. */
  public abstract Registrar recover(Storage storage, RegistrarSetup setup, KnownRecords known)
      throws UnfitRegistryException;

  public abstract LeadingRegistrar behind(Registrar registrar);

  public abstract <R> DraftOperation<R> onDraft(Operation<R> operation);

  public abstract RecoveryException notRecovered(UnfitRegistryException why);
}
