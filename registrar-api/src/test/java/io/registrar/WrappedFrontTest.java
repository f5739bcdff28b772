package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.registrar.failover.AgentFailover;
import io.registrar.failover.FailoverOptions;
import io.registrar.internal.elector.view.ElectorView;
import io.registrar.leader.LeaderElector;
import io.registrar.memory.InMemoryStorage;
import io.registrar.spi.HeadLookup;
import io.registrar.spi.Storage;
import io.registrar.testing.ForwardingStorage;
import io.registrar.testing.TestRegistrar;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A user's wrappers around the interfaces in front, and around a storage. */
class WrappedFrontTest {
  private final List<String> calls = new ArrayList<>();

  private <T> T noting(Class<T> type, T real) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              calls.add(method.getName());
              return method.invoke(real, arguments);
            }));
  }

  @Test
  void aRegistrarAndItsEditCanBeWrapped() throws Exception {
    try (TestRegistrar test = TestRegistrar.of()) {
      Registrar wrapped = noting(Registrar.class, test.registrar());

      long token =
          wrapped.applyAndWait(edit -> noting(RegistryEdit.class, edit).fencingToken()).result();

      assertThat(token).isPositive();
      assertThat(calls).containsExactly("applyAndWait", "fencingToken");
      assertThatIllegalArgumentException()
          .isThrownBy(
              () -> AgentFailover.start(wrapped, FailoverOptions.DEFAULT, null, Clock.systemUTC()))
          .withMessageContaining("needs the registrar");
    }
  }

  @Test
  void aPartThatNeedsTheRealElectorSaysSo() {
    try (LeaderElector real = LeaderElector.on("in_memory", Path.of(""), Map.of()).start()) {
      assertThatIllegalArgumentException()
          .isThrownBy(() -> ElectorView.of(noting(LeaderElector.class, real)))
          .withMessageContaining("needs the elector");
    }
  }

  @Test
  void aWrappedStorageKeepsItsAbilities() {
    class WithHead extends ForwardingStorage implements HeadLookup {
      WithHead(Storage delegate) {
        super(delegate);
      }

      @Override
      public Head readHead(Duration timeout) {
        throw new AssertionError("nobody reads");
      }
    }
    try (WithHead inner = new WithHead(new InMemoryStorage());
        WithHead own = new WithHead(inner);
        Storage plain = new ForwardingStorage(inner) {}) {
      assertThat(plain.headLookup()).containsSame(inner);
      assertThat(own.headLookup()).containsSame(own);
      assertThat(plain.membershipAdmin()).isEmpty();
    }
  }
}
