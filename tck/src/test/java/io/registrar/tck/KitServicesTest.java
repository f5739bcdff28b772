package io.registrar.tck;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import org.junit.jupiter.api.Test;

class KitServicesTest {
  private final ClassLoader whole = KitServices.class.getClassLoader();

  @Test
  void separateJarsLackNothing() {
    assertThat(KitServices.missingFrom(whole)).isEmpty();
  }

  @Test
  void aServiceFileThatGaveWayToJUnitsIsNamed() {
    ClassLoader packed =
        new ClassLoader(whole) {
          @Override
          public Enumeration<URL> getResources(String name) throws IOException {
            List<URL> all = Collections.list(super.getResources(name));
            all.removeIf(it -> it.toString().matches(".*/fixtures[/-]junit.*")); // our tests' own
            if (all.size() > 1) {
              all.removeIf(it -> !it.toString().contains("junit-platform-launcher"));
            }
            return Collections.enumeration(all);
          }
        };
    assertThat(KitServices.missingFrom(packed).orElseThrow())
        .contains("TestExecutionListener", "merge the service files")
        .doesNotContain("PostDiscoveryFilter");
  }
}
