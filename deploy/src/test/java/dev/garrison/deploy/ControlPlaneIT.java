package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * What the controllers make of the manifests. There is no kubelet, so the tests report a pod's end.
 */
class ControlPlaneIT extends ControlPlaneSuite {
  private static final String CLAIM =
      "kubectl get pvc lab-runs -o jsonpath={.metadata.uid}{.metadata.deletionTimestamp}";

  @BeforeEach
  void startOnLoopback() throws Exception {
    startControlPlane("", "");
  }

  @Test
  void anExportedRunOutlivesAnEvictionAndIsExtendedOnItsVolume() throws Exception {
    export(30);
    run("kubectl apply -k until-30");
    String claim = run(CLAIM);
    await("get pods -l garrison/role=node -o name", "pod/lab-workers-0-0");
    assertEvictionIsNoFailure(server(30));
    export(60);
    run("kubectl delete -l garrison/keep!=true -k until-60");
    run("kubectl apply -k until-60");
    server(60);
    assertEquals(claim, run(CLAIM));
  }

  @Test
  void theChartIsExtendedAndRemovedWithoutLosingItsVolume() throws Exception {
    String chart = " lab $GARRISON_HOME/examples/kubernetes/chart ";
    run("helm install" + chart + "--set image=garrison,nodes=1");
    String claim = run(CLAIM);
    assertEvictionIsNoFailure(server(300));
    run("helm upgrade" + chart + "--reuse-values --set run.until-step=600");
    server(600);
    run("helm uninstall lab");
    assertEquals(claim, run(CLAIM));
    run("helm install" + chart + "--set image=garrison,nodes=1");
    assertEquals(claim, run(CLAIM));
  }

  @Test
  void thePodOfKubeflowsRuntimeIsAdmitted() throws Exception {
    KubernetesSerialization yaml = new KubernetesSerialization();
    Object spec =
        yaml.unmarshal(
                Files.readString(root.resolve("examples/kubernetes/runtime.yaml")),
                GenericKubernetesResource.class)
            .get("spec", "template", "spec", "replicatedJobs", 0, "template", "spec");
    Files.writeString(
        folder.resolve("job.json"),
        yaml.asJson(
            Map.of(
                "apiVersion",
                "batch/v1",
                "kind",
                "Job",
                "metadata",
                Map.of("name", "trainer"),
                "spec",
                spec)));
    run("kubectl apply -f job.json");
    await("get pods -o name", "pod/trainer-\\w+");
  }

  private void export(int steps) throws Exception {
    run(
        "BIN/deploy --export kubernetes --to until-%1$d --image garrison --cluster '{\"id\":\"lab\",\"ps\":[\"a:0\"],\"workers\":[\"a:0\"]}' --runner '%2$s --until-step %1$d'"
            .formatted(steps, LIGHT));
  }

  /** Waits until the only server's pod trains up to a step; returns its name. */
  private String server(int steps) throws Exception {
    String pods = "get pods -l garrison/role=server -o jsonpath=";
    await(
        pods + "'{.items[*].spec.containers[0].args[3]}'",
        "[^}]*\"until-step\":" + steps + "\\b[^}]*}");
    return run("kubectl " + pods + "'{.items[0].metadata.name}'");
  }

  private void assertEvictionIsNoFailure(String pod) throws Exception {
    run(
        "kubectl patch pod "
            + pod
            + " --subresource status -p 'status: {phase: Failed, conditions: [{type: DisruptionTarget, status: \"True\"}]}'");
    await(
        "get pods -l garrison/role=server --field-selector status.phase=Pending -o name",
        "pod/\\S+");
    assertEquals("", run("kubectl get job lab-ps-0 -o jsonpath={.status.failed}"));
  }
}
