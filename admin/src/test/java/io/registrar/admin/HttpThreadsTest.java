package io.registrar.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.registrar.admin.internal.http.HttpThreads;
import io.registrar.internal.base.thread.ContextLoader;
import org.junit.jupiter.api.Test;

class HttpThreadsTest {
  @Test
  void theyHaveTheLoaderOfWhoeverOpenedThePort() {
    ClassLoader embedders = new ClassLoader() {};
    HttpThreads threads;
    try (var loader = new ContextLoader(embedders).enter()) {
      threads = new HttpThreads();
    }
    assertThat(threads.newThread(() -> {}).getContextClassLoader()).isSameAs(embedders);
  }
}
