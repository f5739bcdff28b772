package io.registrar;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.testing.TestRegistrar;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.slf4j.MDC;

class CallersContextTest {
  private static final Operation<String> REQUEST = edit -> String.valueOf(MDC.get("request"));

  @Test
  void anOperationHasItsOwnCallersContextOnTheWritersThread() throws Exception {
    try (TestRegistrar registry = TestRegistrar.of()) {
      CompletableFuture<Outcome<String>> with;
      try (var set = MDC.putCloseable("request", "r1")) {
        with = registry.registrar().apply(REQUEST);
      }
      CompletableFuture<Outcome<String>> without = registry.registrar().apply(REQUEST);
      assertThat(with.get().result()).isEqualTo("r1");
      assertThat(without.get().result()).isEqualTo("null");
    }
  }

  @Test
  void aCallerWhoCommitsItselfKeepsItsContext() throws Exception {
    try (TestRegistrar registry = TestRegistrar.of();
        var set = MDC.putCloseable("request", "r2")) {
      assertThat(registry.apply(REQUEST)).isEqualTo("r2");
      assertThat(MDC.get("request")).isEqualTo("r2");
    }
  }
}
