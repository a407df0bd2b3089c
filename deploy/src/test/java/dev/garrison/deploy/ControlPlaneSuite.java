package dev.garrison.deploy;

import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.RunningProgram;
import java.nio.file.Files;
import java.util.UUID;
import org.junit.jupiter.api.Tag;

/**
 * A real kube-apiserver with etcd and the controllers, and a restricted namespace. Long, since the
 * server takes seconds to start.
 */
@Tag("long")
abstract class ControlPlaneSuite extends EngineSuite {
  private String network = "";

  /**
   * Starts it, and writes {@code kubeconfig}.
   *
   * @param prefix runs a command in the cluster's network; empty for this machine's
   * @param controllers further ones, each after a comma
   */
  final void startControlPlane(String prefix, String controllers) throws Exception {
    network = prefix;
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
            network
                + "etcd --listen-client-urls %1$s --advertise-client-urls %1$s --listen-peer-urls http://127.0.0.1:%2$d"
                    .formatted(etcd, ports[1]))
        .await("ready to serve");
    start(
            network
                + ("kube-apiserver --etcd-servers %s --secure-port %d --service-account-issuer %s"
                        + " --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --endpoint-reconciler-type none"
                        + " --kubelet-preferred-address-types InternalIP"
                        + " --cert-dir certs --token-auth-file tokens --service-account-key-file accounts.key"
                        + " --service-account-signing-key-file accounts.key --service-cluster-ip-range 10.96.0.0/24")
                    .formatted(etcd, ports[2], api))
        .await("Serving securely");
    await("get --raw /readyz", "ok");
    start(
        network
            + "kube-controller-manager --kubeconfig kubeconfig --secure-port 0 --leader-elect=false --controllers job,statefulset,serviceaccount,garbagecollector,pvc-protection"
            + controllers);
    run(network + "kubectl create namespace lab");
    run(network + "kubectl label namespace lab pod-security.kubernetes.io/enforce=restricted");
    await("get serviceaccounts -o name", "serviceaccount/default");
  }

  final void await(String question, String answer) {
    until(
        question + " gives " + answer,
        () -> {
          try (RunningProgram kubectl = start(network + "kubectl " + question)) {
            return kubectl.status() == 0 && kubectl.text().matches(answer);
          } catch (Exception e) {
            throw new AssertionError(e);
          }
        });
  }
}
