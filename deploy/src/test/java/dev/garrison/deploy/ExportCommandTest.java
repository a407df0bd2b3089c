package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Closer;
import dev.garrison.core.UserException;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.batch.v1.JobTemplateSpec;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExportCommandTest {
  private static final String ODD = "a \"b\": ${name} $$ $(HOME) #c";

  @TempDir private Path folder;

  private String export(String id, String more) throws Exception {
    Path to = folder.resolve("out");
    Command.read(
            DeployOptions.SYNTAX.parse(
                "--export=kubernetes",
                "--to=" + to,
                "--image=mine:1",
                "--env",
                "ODD=" + ODD,
                "--cluster={\"id\":\""
                    + id
                    + "\",\"ps\":[\"a:0\"],\"workers\":[\"a:0\",\"a:0\"],\"eval\":[\"a:0\"]}",
                "--runner=--aggregator median --nb-workers 3 " + more),
            Map.of(),
            Closer.create())
        .run(new CompletableFuture<>(), folder);
    StringBuilder all = new StringBuilder();
    for (String file : List.of("secrets", "network", "nodes", "server", "files")) {
      all.append(Files.readString(to.resolve(file + ".yaml")));
    }
    return all.toString();
  }

  @Test
  @Tag("gate")
  void theManifestsAreOfTheApisTypesAndFitTogether() throws Exception {
    String yaml = export("lab", "--max-step 9");
    KubernetesObjects objects = KubernetesObjects.read(yaml);
    objects.assertFitTogether(3);
    assertEquals(
        objects.of(PersistentVolumeClaim.class).get(0).getMetadata().getName(),
        objects
            .of(Pod.class)
            .get(0)
            .getSpec()
            .getVolumes()
            .get(0)
            .getPersistentVolumeClaim()
            .getClaimName());
    PodTemplateSpec server = objects.pods().get(3);
    assertEquals(ODD, KubernetesObjects.expanded(KubernetesObjects.variables(server).get("ODD")));
    assertTrue(
        server.getSpec().getContainers().get(0).getArgs().get(3).contains("\"until-step\":9"));
    assertEquals(
        "rw-------",
        PosixFilePermissions.toString(
            Files.getPosixFilePermissions(folder.resolve("out/secrets.yaml"))));
    assertThrows(
        AssertionError.class, () -> KubernetesObjects.read(yaml.replace("mountPath", "mountpath")));
    assertThrows(UserException.class, () -> export("lab", "--max-step 9"));
  }

  @ParameterizedTest
  @CsvSource({
    "lab, --max-step 9 --optimizer adm, unknown optimizer",
    "Lab, --max-step 9, --cluster: expected an id",
    "lab, '', --until-step: missing",
    "lab, --max-step 9 --udp 1, --udp: does not go"
  })
  void aMistakeWritesNothing(String id, String more, String expected) {
    String message = assertThrows(UserException.class, () -> export(id, more)).getMessage();
    assertTrue(message.contains(expected), message);
    assertEquals(0, folder.toFile().list().length);
  }

  @Test
  @Tag("gate")
  void everyPodGetsTheOptionsAsTheyWereTyped() throws Exception {
    String spec = "csv,file:a.csv,label:US$$_$(TF_CONFIG)_\u0085_$";
    String yaml = export("lab", "--max-step 9 --dataset '" + spec + "'");
    for (PodTemplateSpec pod : KubernetesObjects.read(yaml).pods()) {
      String run =
          KubernetesObjects.expanded(pod.getSpec().getContainers().get(0).getArgs().get(3));
      assertTrue(run.contains(spec), run);
    }
  }

  @ParameterizedTest
  @CsvSource({"--use-gpu, 1", "--reuse-gpu, 1", "'', 0"})
  @Tag("gate")
  void eachNodeRequestsACardIfTheRunUsesGpus(String option, int cards) throws Exception {
    List<Integer> requested =
        KubernetesObjects.read(export("lab", "--max-step 9 " + option)).pods().stream()
            .map(pod -> pod.getSpec().getContainers().get(0).getResources().getLimits())
            .map(limits -> limits.getOrDefault("nvidia.com/gpu", new Quantity("0")))
            .map(quantity -> quantity.getNumericalAmount().intValue())
            .toList();

    // The last is the server
    assertEquals(List.of(cards, cards, cards, 0), requested);
  }

  @Test
  void theRuntimeForKubeflowHasAValidJob() throws Exception {
    KubernetesSerialization yaml = new KubernetesSerialization();
    GenericKubernetesResource runtime =
        yaml.unmarshal(
            Files.readString(Path.of("../examples/kubernetes/runtime.yaml")),
            GenericKubernetesResource.class);
    JobTemplateSpec job =
        yaml.convertValue(
            runtime.get("spec", "template", "spec", "replicatedJobs", 0, "template"),
            JobTemplateSpec.class);
    KubernetesObjects.assertKnown(job);
    assertEquals(
        runtime.get("spec", "mlPolicy", "numNodes").toString(),
        KubernetesObjects.variables(job.getSpec().getTemplate()).get("GARRISON_SIZE"));
  }

  @Test
  void thePodForFilesPrefersTheServersMachine() throws Exception {
    KubernetesObjects objects = KubernetesObjects.read(export("lab", "--max-step 9"));
    Map<String, String> wanted =
        objects
            .of(Pod.class)
            .get(0)
            .getSpec()
            .getAffinity()
            .getPodAffinity()
            .getPreferredDuringSchedulingIgnoredDuringExecution()
            .get(0)
            .getPodAffinityTerm()
            .getLabelSelector()
            .getMatchLabels();
    assertEquals(
        List.of(objects.pods().get(3)),
        objects.pods().stream()
            .filter(pod -> pod.getMetadata().getLabels().entrySet().containsAll(wanted.entrySet()))
            .toList());
  }
}
