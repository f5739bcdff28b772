package io.registrar.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PropertySpellingTest {
  @Test
  void optionsAreNamedAsProperties() {
    assertThat(PropertySpelling.STORAGE.of("log_members"))
        .isEqualTo("registrar.options.log-members");
    assertThat(PropertySpelling.STORAGE.of("work_dir")).isEqualTo("registrar.work-dir");
    assertThat(PropertySpelling.STORAGE.of("registry_name")).isEqualTo("registrar.name");
    assertThat(PropertySpelling.ADMIN.of("tls_cert")).isEqualTo("registrar.admin.tls-cert");
    assertThat(PropertySpelling.ADMIN.of("registry")).isEqualTo("registrar.storage");
  }
}
