package io.registrar;

import io.registrar.internal.edit.DraftOperation;
import io.registrar.internal.leading.LeadingRegistrar;
import io.registrar.internal.leading.TopPackage;
import io.registrar.internal.recovery.KnownRecords;
import io.registrar.internal.recovery.RegistrarSetup;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.spi.Storage;
import org.jspecify.annotations.Nullable;

/** Reaches the constructors that no promised signature may show. */
final class TopPackageAccess extends TopPackage {
  @Override
  public Registrar recover(Storage storage, RegistrarSetup setup, KnownRecords known)
      throws UnfitRegistryException {
    return new Registrar(storage, setup, known);
  }

  @Override
  public LeadingRegistrar behind(Registrar registrar) {
    return registrar.inner;
  }

  @Override
  public <R> DraftOperation<R> onDraft(Operation<R> operation) {
    return draft -> operation.perform(new RegistryEdit(draft));
  }

  @Override
  public RecoveryException notRecovered(UnfitRegistryException why) {
    return new RecoveryException(why);
  }

  @Override
  public RegistrarException busy(String message) {
    return new BusyException(message, null);
  }

  @Override
  public RegistrarException unreachable(String message, Throwable cause) {
    return new UnreachableException(message, cause);
  }

  @Override
  public RegistrarException unknown(String message, @Nullable Throwable cause) {
    return new OutcomeUnknownException(message, cause);
  }

  @Override
  public RegistrarException ended(Termination termination) {
    return new RegistrarEndedException(termination);
  }

  @Override
  public Exception moved(String message) {
    return new RegistryMovedException(message);
  }
}
