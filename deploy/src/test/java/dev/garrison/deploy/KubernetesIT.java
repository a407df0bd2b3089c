package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.deploy.launchers.CommandWords;
import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.RunningProgram;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** All that can be tried without a cluster. */
class KubernetesIT extends EngineSuite {
  private String manifests;

  @BeforeEach
  void export() throws Exception {
    Engines.assume("kubectl");
    run(
        "BIN/deploy --export kubernetes --to out --image garrison --cluster '{\"id\":\"lab\",\"ps\":[\"a:0\"],\"workers\":[\"a:0\",\"a:0\"]}' --runner '"
            + THIRTY.replace(" --checkpoint-dir run", "")
            + "'");
    manifests = run("kubectl kustomize out");
  }

  @Test
  void theManifestsHoldToTheSchemas() throws Exception {
    assertValid(manifests);
  }

  @Test
  void soDoesTheChart() throws Exception {
    assertValid(
        Files.readString(folder.resolve("out/secrets.yaml"))
            + run(
                Engines.installed("helm/bin/helm")
                    + " template lab $GARRISON_HOME/examples/kubernetes/chart --set image=garrison,nodes=2"));
  }

  @Test
  void theChartKeepsDollarSigns() throws Exception {
    String text = "US$$ $(TF_CONFIG) $";
    Files.writeString(
        folder.resolve("values.yaml"),
        "{image: garrison, run: {experiment: '%s'}, env: [{name: ODD, value: '%s'}]}"
            .formatted(text, text));
    String yaml =
        run(
            Engines.installed("helm/bin/helm")
                + " template lab $GARRISON_HOME/examples/kubernetes/chart -f values.yaml");
    List<PodTemplateSpec> pods = KubernetesObjects.read(yaml).pods();
    assertEquals(4, pods.size());
    for (PodTemplateSpec pod : pods) {
      assertEquals(text, KubernetesObjects.expanded(KubernetesObjects.variables(pod).get("ODD")));
      String run =
          KubernetesObjects.expanded(pod.getSpec().getContainers().get(0).getArgs().get(3));
      assertTrue(run.contains(text), run);
    }
  }

  private void assertValid(String yaml) throws Exception {
    KubernetesObjects.read(yaml).assertFitTogether(2);
    Engines.installed("schemas/node_modules/kubernetes-models");
    String validate = "node " + Engines.installed("schemas/validate.mjs") + " all.yaml";
    Files.writeString(folder.resolve("all.yaml"), yaml);
    assertEquals("9 objects are valid", run(validate));
    Files.writeString(folder.resolve("all.yaml"), yaml.replace("replicas: 1", "replicas: one"));
    assertNotEquals(0, start(validate).status());
  }

  /**
   * Each pod's arguments, variables and Secret, in the image; loopback addresses stand for the
   * pods' names.
   */
  @Test
  @Tag("long")
  void theImageTrainsAsThePodsWouldAndNodesEndWithTheirLease() throws Exception {
    Engines.assume("buildah");
    Path base = Engines.installed("base.tar");
    String buildah = "buildah --root $PWD/images --runroot $PWD/mounts --storage-driver vfs ";
    variables.put("BUILDAH_ISOLATION", "chroot");
    run("BIN/deploy --export archive --to context/garrison.tar.gz");
    run(buildah + "from --name empty scratch");
    run(buildah + "add -q empty " + base + " /");
    run(buildah + "commit -q --rm empty base");
    run(
        buildah
            + "build -q --pull-never --build-arg BASE=localhost/base -t garrison -f $GARRISON_HOME/Dockerfile context");
    String entry =
        run(buildah + "inspect --format '{{index .OCIv1.Config.Entrypoint 0}}' garrison");
    run(buildah + "from --pull-never --name pod garrison");
    run("install -d -o 10001 run");
    int[] ports = FreePorts.take(2);
    KubernetesObjects objects = KubernetesObjects.read(manifests);
    List<String> commands = new ArrayList<>();
    for (PodTemplateSpec pod : objects.pods()) {
      Path secret = Files.createDirectory(folder.resolve("secret" + commands.size()));
      for (Map.Entry<String, String> file : objects.secret(pod).entrySet()) {
        Files.write(secret.resolve(file.getKey()), Base64.getDecoder().decode(file.getValue()));
      }
      String config =
          Pattern.compile("lab-workers-(.)-0.lab:7000")
              .matcher(KubernetesObjects.variables(pod).get("TF_CONFIG"))
              .replaceAll(node -> "127.0.0.1:" + ports[Integer.parseInt(node.group(1))]);
      commands.add(
          buildah
              + "run --env GARRISON_TEST=$PWD --env TF_CONFIG='%s' -v %s:/etc/garrison:ro -v $PWD/run:/home/garrison/run pod -- %s --lease 25 %s"
                  .formatted(
                      config,
                      secret,
                      entry,
                      pod.getSpec().getContainers().get(0).getArgs().stream()
                          .filter(word -> !word.startsWith("--lease"))
                          .map(CommandWords::quote)
                          .collect(Collectors.joining(" "))));
    }
    trainInOneProcess();
    // Unpacks TensorFlow, which would use up the nodes' short lease
    run(buildah + "run pod -- " + entry + " --version");
    List<RunningProgram> nodes = List.of(start(commands.get(0)), start(commands.get(1)));
    assertSameBits(commands.get(2));
    for (RunningProgram node : nodes) {
      assertEquals(0, node.status(), node::text);
    }
  }
}
