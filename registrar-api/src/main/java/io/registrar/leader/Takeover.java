package io.registrar.leader;

import io.registrar.RecoveryException;
import io.registrar.Registrar;
import io.registrar.internal.outcome.Callbacks;
import io.registrar.internal.recovery.KnownRecords;
import io.registrar.internal.recovery.RegistrarHost;
import io.registrar.internal.recovery.Setup;
import io.registrar.internal.witness.UnfitRegistryException;
import io.registrar.memory.InMemoryStorage;
import io.registrar.record.Records;
import io.registrar.spi.Storage;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A registrar whose commits feed the elector's copy.
 *
 * @param callbacks the thread that answers its callers
 */
record Takeover(Registrar registrar, Callbacks callbacks) {
  static Takeover of(
      Storage storage, Setup setup, KnownRecords known, Consumer<UnfitRegistryException> refusals)
      throws RecoveryException {
    RegistrarHost host = new RegistrarHost(setup, known, new CompletableFuture<>(), refusals);
    Registrar registrar =
        Registrar.recover(storage, setup.options().toBuilder().observer(host).build());
    return new Takeover(registrar, host.callbacks().join());
  }

  /** The promised form of a refusal that a standby has found. Touches no storage. */
  static RecoveryException refused(Setup setup, UnfitRegistryException why) {
    KnownRecords refusing =
        new KnownRecords() {
          @Override
          public Optional<Records> at(long version) {
            return Optional.empty();
          }

          @Override
          public void prepare() throws UnfitRegistryException {
            throw why;
          }
        };
    try (Storage none = new InMemoryStorage()) {
      of(none, setup, refusing, same -> {}).registrar().close();
      throw new IllegalStateException("a recovery has ignored its refusal", why);
    } catch (RecoveryException promised) {
      return promised;
    }
  }
}
