package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.TfConfig;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Manifests as the types of Kubernetes' API. */
record KubernetesObjects(List<HasMetadata> all) {
  /** Fails for a wrong type, and for a field that the API does not have. */
  static KubernetesObjects read(String yaml) throws ReflectiveOperationException {
    List<HasMetadata> all = new KubernetesSerialization().unmarshal(yaml);
    assertKnown(all);
    return new KubernetesObjects(all);
  }

  static void assertKnown(Object value) throws ReflectiveOperationException {
    if (value instanceof List<?> list) {
      for (Object element : list) {
        assertKnown(element);
      }
    } else if (value instanceof KubernetesResource) {
      assertEquals(Map.of(), value.getClass().getMethod("getAdditionalProperties").invoke(value));
      for (Method method : value.getClass().getDeclaredMethods()) {
        if (method.getName().startsWith("get") && method.getParameterCount() == 0) {
          assertKnown(method.invoke(value));
        }
      }
    }
  }

  <T> List<T> of(Class<T> type) {
    return all.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** The nodes' and then the server's. */
  List<PodTemplateSpec> pods() {
    return Stream.concat(
            of(StatefulSet.class).stream().map(set -> set.getSpec().getTemplate()),
            of(Job.class).stream().map(job -> job.getSpec().getTemplate()))
        .toList();
  }

  /** The files that a pod mounts, in Base64. */
  Map<String, String> secret(PodTemplateSpec pod) {
    String name = pod.getSpec().getVolumes().get(0).getSecret().getSecretName();
    return of(Secret.class).stream()
        .filter(secret -> secret.getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow()
        .getData();
  }

  static Map<String, String> variables(PodTemplateSpec pod) {
    Map<String, String> all = new HashMap<>();
    pod.getSpec()
        .getContainers()
        .get(0)
        .getEnv()
        .forEach(one -> all.put(one.getName(), one.getValue()));
    return all;
  }

  /** What the kubelet makes of an argument or a variable's value, if every reference resolves. */
  static String expanded(String text) {
    return Pattern.compile("\\$\\$|\\$\\([^)]*\\)")
        .matcher(text)
        .replaceAll(found -> found.group().equals("$$") ? "\\$" : "a variable's value");
  }

  /**
   * Fails unless each node is where its address says, and each pod has its own key alone, a memory
   * limit and a cache.
   */
  void assertFitTogether(int nodes) {
    assertEquals(nodes + 1, pods().size());
    Service service = Iterables.getOnlyElement(of(Service.class));
    for (StatefulSet set : of(StatefulSet.class)) {
      TfConfig own = TfConfig.read(variables(set.getSpec().getTemplate()));
      assertEquals(service.getMetadata().getName(), set.getSpec().getServiceName());
      assertEquals(
          set.getMetadata().getName() + "-0." + set.getSpec().getServiceName(),
          own.cluster().job(own.job()).get(own.index()).getHost());
      assertTrue(
          set.getSpec()
              .getTemplate()
              .getMetadata()
              .getLabels()
              .entrySet()
              .containsAll(
                  Sets.union(
                      service.getSpec().getSelector().entrySet(),
                      set.getSpec().getSelector().getMatchLabels().entrySet())));
    }
    for (PodTemplateSpec pod : pods()) {
      TfConfig own = TfConfig.read(variables(pod));
      Container container = pod.getSpec().getContainers().get(0);
      assertEquals("4Gi", container.getResources().getLimits().get("memory").toString());
      assertEquals(
          "2Gi", container.getResources().getRequests().get("ephemeral-storage").toString());
      assertEquals(!own.job().equals("ps"), container.getArgs().contains("--lease=31536000"));
      assertTrue(
          container.getVolumeMounts().stream()
              .anyMatch(
                  mount -> variables(pod).get("XDG_CACHE_HOME").startsWith(mount.getMountPath())));
      assertEquals(own.job().equals("ps"), pod.getSpec().getTopologySpreadConstraints().isEmpty());
      assertEquals(
          Set.of(new TaskId(own.job(), own.index()).fileName("credentials")), secret(pod).keySet());
    }
  }
}
