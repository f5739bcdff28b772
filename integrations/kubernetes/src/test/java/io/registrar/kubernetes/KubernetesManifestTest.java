package io.registrar.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodSecurityContext;
import io.kubernetes.client.openapi.models.V1Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the model says of the manifest, and what the rehearsal takes for granted. */
class KubernetesManifestTest {
  private final String text = Files.readString(Path.of("registrar.yaml"));
  private final KubernetesManifest manifest = KubernetesManifest.parse(text);

  KubernetesManifestTest() throws IOException {}

  @ParameterizedTest
  @ValueSource(strings = {"clusterIP", "maxUnavailable", "fieldPath", "scheme", "accessModes"})
  void aMisspeltFieldIsRefused(String field) {
    assertThatThrownBy(() -> KubernetesManifest.parse(text.replace(field + ":", field + "x:")))
        .hasMessageContaining(field);
  }

  @Test
  void everySelectorFindsThePods() {
    Map<String, String> labels = manifest.set().getTemplate().getMetadata().getLabels();
    assertThat(manifest.set().getSelector().getMatchLabels()).isEqualTo(labels);
    assertThat(manifest.all(V1Service.class))
        .extracting(service -> service.getSpec().getSelector())
        .containsExactly(labels, labels);
    assertThat(manifest.all(V1PodDisruptionBudget.class))
        .extracting(budget -> budget.getSpec().getSelector().getMatchLabels())
        .containsExactly(labels);
  }

  @Test
  void podsStartTogetherAndHaveNamesBeforeTheyAreReady() {
    assertThat(manifest.set().getPodManagementPolicy()).isEqualTo("Parallel");
    assertThat(manifest.governingService().getSpec().getClusterIP()).isEqualTo("None");
    assertThat(manifest.governingService().getSpec().getPublishNotReadyAddresses()).isTrue();
  }

  @Test
  void theImageHasThePodsUserAndTheRehearsalsLayout() throws IOException {
    V1PodSecurityContext user = manifest.pod().getSecurityContext();
    assertThat(Files.readAllLines(Path.of("Dockerfile")))
        .contains(
            "COPY . /opt/registrar",
            "ENV PATH=/opt/registrar/bin:$PATH",
            "USER " + user.getRunAsUser() + ":" + user.getRunAsGroup());
    assertThat(manifest.container().getSecurityContext().getReadOnlyRootFilesystem()).isTrue();
  }
}
