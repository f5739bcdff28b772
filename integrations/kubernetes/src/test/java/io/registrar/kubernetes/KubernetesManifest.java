package io.registrar.kubernetes;

import com.google.gson.Gson;
import io.kubernetes.client.openapi.JSON;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1Job;
import io.kubernetes.client.openapi.models.V1PersistentVolumeClaim;
import io.kubernetes.client.openapi.models.V1PodDisruptionBudget;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.openapi.models.V1Service;
import io.kubernetes.client.openapi.models.V1StatefulSet;
import io.kubernetes.client.openapi.models.V1StatefulSetSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** A manifest, as the official client's model classes read it. They refuse unknown fields. */
record KubernetesManifest(List<Object> objects) {
  private static final Map<String, Class<?>> MODELS =
      Map.of(
          "v1 Service", V1Service.class,
          "v1 PersistentVolumeClaim", V1PersistentVolumeClaim.class,
          "batch/v1 Job", V1Job.class,
          "policy/v1 PodDisruptionBudget", V1PodDisruptionBudget.class,
          "apps/v1 StatefulSet", V1StatefulSet.class);

  static KubernetesManifest parse(String yaml) {
    LoaderOptions strict = new LoaderOptions();
    strict.setAllowDuplicateKeys(false);
    List<Object> objects = new ArrayList<>();
    for (Object document : new Yaml(strict).loadAll(yaml)) {
      Map<?, ?> fields = (Map<?, ?>) document;
      Class<?> model = MODELS.get(fields.get("apiVersion") + " " + fields.get("kind"));
      objects.add(JSON.deserialize(new Gson().toJson(fields), model));
    }
    return new KubernetesManifest(objects);
  }

  <T> List<T> all(Class<T> model) {
    return objects.stream().filter(model::isInstance).map(model::cast).toList();
  }

  V1StatefulSetSpec set() {
    return all(V1StatefulSet.class).get(0).getSpec();
  }

  V1PodSpec pod() {
    return set().getTemplate().getSpec();
  }

  V1Container container() {
    return pod().getContainers().get(0);
  }

  /** The service that gives the pods their names. */
  V1Service governingService() {
    return all(V1Service.class).stream()
        .filter(service -> service.getMetadata().getName().equals(set().getServiceName()))
        .findFirst()
        .orElseThrow();
  }
}
