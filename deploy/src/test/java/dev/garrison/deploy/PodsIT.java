package dev.garrison.deploy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.garrison.testing.Engines;
import dev.garrison.testing.RunningProgram;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The exported manifests as real pods, on the node of {@code .ci/test-pods}. */
class PodsIT extends ControlPlaneSuite {
  private static final String NODE = "\"$GARRISON_HOME\"/.ci/test-pods ";
  private static final String NET = NODE + "net ";
  private static final String KUBECTL = NET + "kubectl ";

  /** The rule needs all workers, so the run waits for a lost one, and ends with the same bits. */
  private static final String TRAIN =
      "--dataset csv,file:churn.csv,label:Churn --aggregator multi-krum --nb-workers 3 --lr 0.1 --until-step 150"
          + " --nb-real-byz-workers 1 --attack slow,delay:0.2";

  @BeforeEach
  void startCluster() throws Exception {
    assumeTrue(System.getProperty("user.name").equals("root"), "only root can map other users");
    Engines.assume("buildah", "ip", "nsenter");
    Engines.installed("containerd");
    Engines.installed("kubernetes");
    try (RunningProgram trial =
        start("unshare --map-root-user --net --pid --fork --mount-proc true")) {
      assumeTrue(trial.status() == 0, trial::text);
    }
    variables.put("TEST_PODS", folder + "/node");
    start(NODE + "up").await("containerd successfully booted");
    importImages();
    startControlPlane(NET, ",endpointslice,nodelifecycle,persistentvolume-binder");
    start(NET + "kube-scheduler --kubeconfig kubeconfig --secure-port 0 --leader-elect=false");
    run("cp --parents kubeconfig certs/apiserver.crt node");
    start(NODE + "kubelet").await("Successfully registered node");
    start(NODE + "names");
    Files.writeString(
        folder.resolve("volume.yaml"),
        """
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: disk}
        spec:
          accessModes: [ReadWriteOnce]
          capacity: {storage: 10Gi}
          local: {path: /srv/volume}
          nodeAffinity:
            required:
              nodeSelectorTerms:
                - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node]}]
        """);
    run(KUBECTL + "apply -f volume.yaml");
  }

  private void importImages() throws Exception {
    String buildah = "buildah --root $PWD/images --runroot $PWD/mounts --storage-driver vfs ";
    variables.put("BUILDAH_ISOLATION", "chroot");
    run("BIN/deploy --export archive --to context/garrison.tar.gz");
    run(buildah + "from --name empty scratch");
    run(buildah + "add -q empty " + Engines.installed("base.tar") + " /");
    run(buildah + "add -q empty " + Engines.installed("containerd/image") + " /");
    run(buildah + "config --env PATH=/usr/bin --entrypoint '[\"sleep\", \"infinity\"]' empty");
    run(buildah + "commit -q --rm empty pause:test");
    run(
        buildah
            + "build -q --pull-never --build-arg BASE=localhost/pause:test -t garrison:test -f $GARRISON_HOME/Dockerfile context");
    for (String image : List.of("pause", "garrison")) {
      run(
          buildah
              + "push -q %1$s:test docker-archive:node/%1$s.tar:localhost/%1$s:test"
                  .formatted(image));
      run(NODE + "in ctr -n k8s.io images import " + image + ".tar");
    }
  }

  /** Runs the manual's commands for the server's volume, with these arguments of kubectl cp. */
  private void copy(String arguments) throws Exception {
    List<String> commands =
        Files.readAllLines(root.resolve("docs/schedulers.md")).stream()
            .filter(line -> line.matches("\\$ kubectl .*files.*"))
            .toList();
    assertEquals(4, commands.size());
    for (String command : commands) {
      run(NET + command.substring(2).replace("lab-files:run run", arguments));
    }
  }

  @Test
  void podsTrainOnTheServersTableOutliveADeletionAndLeaveTheirModel() throws Exception {
    Files.writeString(
        folder.resolve("churn.csv"),
        IntStream.range(0, 200)
            .mapToObj(row -> row % 59 + (row % 59 + row % 17 < 38 ? ",yes\n" : ",no\n"))
            .collect(Collectors.joining("", "months,Churn\n", "")));
    // The slow worker leaves half a minute for the deletion
    run(
        "BIN/deploy --export kubernetes --to manifests --image localhost/garrison:test --env GARRISON_JAVA_OPTS=-XX:TieredStopAtLevel=1 --cluster '{\"id\":\"lab\",\"ps\":[\"a:0\"],\"workers\":[\"a:0\",\"a:0\"]}' --runner '"
            + TRAIN
            + "'");
    // Three pods must fit a machine with one core
    Files.writeString(
        folder.resolve("manifests/kustomization.yaml"),
        """
        patches:
          - target: {kind: Job|StatefulSet}
            patch: '[{"op": "replace", "path": "/spec/template/spec/containers/0/resources/requests/cpu", "value": "100m"}]'
        """,
        StandardOpenOption.APPEND);
    run(KUBECTL + "apply -l garrison/keep=true -k manifests");
    copy("churn.csv lab-files:churn.csv");

    run(KUBECTL + "apply -k manifests");
    run(KUBECTL + "wait --for=jsonpath={.status.ready}=1 --timeout=5m job/lab-ps-0");
    RunningProgram log = start(KUBECTL + "logs -f job/lab-ps-0");
    log.await("the run's folder is");
    run(KUBECTL + "delete pod lab-workers-1-0 --now");
    log.await("lab-workers-1-0.lab:7000: back");
    log.await("data sent: churn.csv, to 2 nodes");
    run(KUBECTL + "wait --for=condition=Complete --timeout=5m job/lab-ps-0");

    copy("lab-files:run run");
    run("BIN/runner " + TRAIN + " --checkpoint-dir alone");
    String model = "model.ckpt-150.data-00000-of-00001";
    assertEquals(
        -1,
        Files.mismatch(folder.resolve("alone/" + model), folder.resolve("run/" + model)),
        log::text);
  }
}
