package io.registrar.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kubernetes' published model says of the manifests, without a cluster. */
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

  @ParameterizedTest
  @ValueSource(strings = {"init.yaml", "restore.yaml"})
  void aJobFillsTheVolumeOfMemberOneAsItsMasterExpects(String file) throws IOException {
    KubernetesManifest job = KubernetesManifest.parse(Files.readString(Path.of(file)));
    V1PersistentVolumeClaim claim = job.all(V1PersistentVolumeClaim.class).get(0);
    V1PersistentVolumeClaim template = manifest.set().getVolumeClaimTemplates().get(0);
    assertThat(claim.getMetadata().getName())
        .isEqualTo(template.getMetadata().getName() + "-registrar-1");
    assertThat(claim.getMetadata().getLabels())
        .isEqualTo(manifest.set().getSelector().getMatchLabels());
    assertThat(claim.getSpec()).isEqualTo(template.getSpec());

    V1PodSpec pod = job.all(V1Job.class).get(0).getSpec().getTemplate().getSpec();
    assertThat(pod.getSecurityContext()).isEqualTo(manifest.pod().getSecurityContext());
    V1Container container = pod.getContainers().get(0);
    assertThat(container.getImage()).isEqualTo(manifest.container().getImage());
    assertThat(manifest.container().getVolumeMounts()).containsAll(container.getVolumeMounts());
    assertThat(container.getArgs())
        .filteredOn(argument -> argument.startsWith("--work_dir="))
        .singleElement()
        .isIn(manifest.container().getArgs());
  }
}
