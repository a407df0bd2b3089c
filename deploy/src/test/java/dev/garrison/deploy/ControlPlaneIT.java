package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.RunningProgram;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.nio.file.Files;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A real kube-apiserver with etcd and the controllers, and a restricted namespace. There is no
 * kubelet, so the tests report a pod's end. Long, since the server takes seconds to start.
 */
@Tag("long")
class ControlPlaneIT extends EngineSuite {
  private static final String CLAIM =
      "kubectl get pvc lab-runs -o jsonpath={.metadata.uid}{.metadata.deletionTimestamp}";

  @BeforeEach
  void startControlPlane() throws Exception {
    Engines.assume("openssl");
    variables.put(
        "PATH",
        Engines.installed("kubernetes/bin")
            + ":"
            + Engines.installed("helm/bin")
            + ":"
            + System.getenv("PATH"));
    variables.put("KUBECONFIG", folder + "/kubeconfig");
    int[] ports = FreePorts.take(3);
    String etcd = "http://127.0.0.1:" + ports[0];
    String api = "https://127.0.0.1:" + ports[2];
    String token = UUID.randomUUID().toString();
    Files.writeString(folder.resolve("tokens"), token + ",admin,1,system:masters\n");
    Files.writeString(
        folder.resolve("kubeconfig"),
        """
        apiVersion: v1
        kind: Config
        current-context: test
        contexts: [{name: test, context: {cluster: test, user: test, namespace: lab}}]
        clusters: [{name: test, cluster: {server: "%s", certificate-authority: certs/apiserver.crt}}]
        users: [{name: test, user: {token: "%s"}}]
        """
            .formatted(api, token));
    run("openssl genrsa -out accounts.key 2048");
    start(
            "etcd --listen-client-urls %1$s --advertise-client-urls %1$s --listen-peer-urls http://127.0.0.1:%2$d"
                .formatted(etcd, ports[1]))
        .await("ready to serve");
    start(
            ("kube-apiserver --etcd-servers %s --secure-port %d --service-account-issuer %s"
                    + " --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none"
                    + " --cert-dir certs --token-auth-file tokens --service-account-key-file accounts.key"
                    + " --service-account-signing-key-file accounts.key --service-cluster-ip-range 10.96.0.0/24")
                .formatted(etcd, ports[2], api))
        .await("Serving securely");
    await("get --raw /readyz", "ok");
    start(
        "kube-controller-manager --kubeconfig kubeconfig --secure-port 0 --leader-elect=false --controllers job,statefulset,serviceaccount,garbagecollector,pvc-protection");
    run("kubectl create namespace lab");
    run("kubectl label namespace lab pod-security.kubernetes.io/enforce=restricted");
    await("get serviceaccounts -o name", "serviceaccount/default");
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

  private void await(String question, String answer) {
    until(
        question + " gives " + answer,
        () -> {
          try (RunningProgram kubectl = start("kubectl " + question)) {
            return kubectl.status() == 0 && kubectl.text().matches(answer);
          } catch (Exception e) {
            throw new AssertionError(e);
          }
        });
  }
}
