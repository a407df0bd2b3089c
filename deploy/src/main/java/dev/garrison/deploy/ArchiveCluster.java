package dev.garrison.deploy;

import com.google.common.collect.ImmutableList;
import com.google.common.io.Closer;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.AddressBook;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.files.ScratchFolder;
import dev.garrison.deploy.node.NodeService;
import dev.garrison.deploy.node.NodeSettings;
import dev.garrison.runner.ArchiveRuns;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Is the deployer, the node and the server of a short run, so that bin/share-classes can archive
 * the classes they load. The node listens on loopback, with credentials that nobody else has.
 */
final class ArchiveCluster extends ConsoleProgram {
  private static final String CLUSTER = "{\"ps\":[\"127.0.0.1:0\"],\"workers\":[\"127.0.0.1:0\"]}";
  private static final String RUN =
      "--dataset digits --model mlp --nb-workers 7 --f 1 --aggregator multi-krum --lr 0.1 --max-step 3";
  private static final TaskId WORKER = new TaskId("workers", 0);

  private ArchiveCluster() {}

  /** Takes a folder for the runs. */
  public static void main(String[] args) throws IOException, InterruptedException {
    Terminal.writeToItDirectly();
    StopSignal stop = StopSignal.install();
    Path folder = Files.createDirectories(Path.of(args[0]));
    ArchiveRuns.perform(stop, folder);
    try (Closer resources = Closer.create();
        ScratchFolder secrets = ScratchFolder.create()) {
      DeployRequest request =
          DeployRequest.read(
              DeployWords.parse((CLUSTER + " " + RUN).split(" ", -1)), Map.of(), resources);
      request.checkRun();
      train(stop, request.roster(), secrets.path(), folder.resolve("cluster"));
    }
  }

  private static void train(StopSignal stop, ClusterMembers roster, Path secrets, Path folder)
      throws IOException, InterruptedException {
    CredentialStore store = new CredentialStore(secrets, roster.spec());
    store.issue(roster.server());
    Enrolment key = new Enrolment();
    Credentials own = key.accept(store.signer().certify(WORKER, key.request()));
    HostAndPort address = roster.addresses().get(WORKER);
    NodeSettings settings =
        new NodeSettings(WORKER, roster.server(), CLUSTER, address, false, ImmutableList.of());
    try (NodeService node = NodeService.start(settings, Optional.of(own))) {
      new AddressBook(secrets).put(WORKER, HostAndPort.fromParts(address.getHost(), node.port()));
      String place = secrets.toString();
      ArchiveRuns.train(
          stop,
          List.of(
              "--server", CLUSTER, "--credentials", place, "--address-book", place, "--no-wait"),
          RUN,
          folder);
    }
  }
}
