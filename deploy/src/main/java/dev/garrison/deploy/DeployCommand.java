package dev.garrison.deploy;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import com.google.common.io.Closer;
import dev.garrison.cluster.dial.AddressBook;
import dev.garrison.cluster.tensorflow.OpenServers;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.files.ScratchFolder;
import dev.garrison.core.text.Phrases;
import dev.garrison.deploy.node.NodeMain;
import dev.garrison.deploy.node.NodeService;
import dev.garrison.deploy.node.NodeSettings;
import dev.garrison.deploy.node.TensorFlowMain;
import dev.garrison.deploy.node.UnknownHosts;
import dev.garrison.deploy.remote.Deployment;
import dev.garrison.deploy.remote.Distribution;
import dev.garrison.deploy.remote.Node;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Starts a cluster, and keeps it up until it is to end. One thread. */
final class DeployCommand {
  private static final int FAILED = 1;

  static final String DOWN = "taking the cluster down";

  private final DeployRequest request;
  private final CompletableFuture<Integer> signal;
  private final Path home;
  private final CredentialStore store;

  /** Folder of the address book, once nodes with port 0 are being started. */
  private Optional<Path> book = Optional.empty();

  /** The runner, which is started before the nodes and waits for them. */
  private Optional<RunnerProcess> runner = Optional.empty();

  /**
   * @param home folder with {@code bin}
   */
  DeployCommand(DeployRequest request, CompletableFuture<Integer> signal, Path home) {
    this.request = request;
    this.signal = signal;
    this.home = home;
    this.store =
        new CredentialStore(CredentialStore.clusters(System.getenv()), request.roster().spec());
  }

  /**
   * Runs the command until it is asked to end, or no node is left.
   *
   * @return exit status
   */
  int run() throws IOException, InterruptedException {
    if (request.ownNice()) {
      Niceness.lowest();
    }
    try (Closer resources = Closer.create()) {
      if (request.deploys() && request.roster().spec().hasFreePorts()) {
        ScratchFolder folder = ScratchFolder.create();
        resources.register(folder::close);
        book = Optional.of(folder.path());
      }
      if (request.runner().isPresent()) {
        runner = Optional.of(waitingRunner());
        resources.register(runner.get()::close);
      }
      return startNodes();
    }
  }

  private int startNodes() throws IOException, InterruptedException {
    if (request.deploys() && !request.insecure()) {
      // Also for the runner and for clients, which read their credentials from the same folder
      request.roster().addresses().keySet().forEach(store::issue);
      store.issue(TaskId.CLIENT);
    }
    try (Closer resources = Closer.create()) {
      if (request.own().isPresent()) {
        resources.register(serve(request.own().get())::close);
      }
      if (request.deploys()) {
        return deploy();
      }
      signal.join();
      return 0;
    }
  }

  private NodeService serve(TaskId slot) throws IOException {
    NodeSettings settings =
        new NodeSettings(
            slot,
            request.roster().server(),
            request.roster().spec().canonical(),
            request.roster().addresses().get(slot),
            request.insecure(),
            request.plugins());
    NodeService service =
        NodeService.start(
            settings, request.insecure() ? Optional.empty() : Optional.of(store.read(slot)));
    System.err.println(slot + " on " + settings.address() + ": up in this process");
    return service;
  }

  private int deploy() throws IOException, InterruptedException {
    try (Distribution distribution = request.hosts().distribution(home, request.plugins());
        Deployment deployment = deployment(distribution)) {
      CompletableFuture<ImmutableSet<TaskId>> started = deployment.start();
      CompletableFuture.anyOf(started, signal).join();
      if (signal.isDone()) {
        System.err.println(DOWN);
        return request.runner().isPresent() ? signal.join() : 0;
      }
      Set<TaskId> own = ImmutableSet.copyOf(request.own().stream().toList());
      ImmutableList<TaskId> wanted = ImmutableList.copyOf(Sets.union(own, request.remote()));
      ImmutableSet<TaskId> up = Sets.union(own, started.join()).immutableCopy();
      if (!request.requirement().isMet(wanted, up)) {
        System.err.printf(
            "error: %d of %d nodes came up, and --require is %s; the cluster is taken down%n",
            up.size(), wanted.size(), request.requirement());
        return FAILED;
      }
      if (!request.serves(request.roster().server()) && book.isEmpty()) {
        UnknownHosts.warn(request.roster().spec());
      }
      RememberedHosts.write(store, request.access());
      announce(up.size(), wanted.size());
      return runner.isPresent() ? train(deployment, runner.get()) : stay(deployment);
    }
  }

  private int stay(Deployment deployment) {
    CompletableFuture.anyOf(signal, gone(deployment)).join();
    if (signal.isDone()) {
      System.err.println(DOWN);
      return 0;
    }
    System.err.println("error: no node is left");
    return FAILED;
  }

  /** The runner loads its libraries while the nodes start. */
  private RunnerProcess waitingRunner() throws IOException {
    List<String> words = new ArrayList<>(request.runner().orElseThrow());
    book.ifPresent(folder -> words.addAll(List.of("--address-book", folder.toString())));
    return RunnerProcess.waiting(words);
  }

  private int train(Deployment deployment, RunnerProcess server) throws InterruptedException {
    server.begin();
    CompletableFuture.anyOf(server.ended(), signal, gone(deployment)).join();
    if (!server.ended().isDone() && !signal.isDone()) {
      System.err.println("error: no node is left");
      server.stop();
      return FAILED;
    }
    int status = server.stop();
    // The runner gets SIGTERM, whichever signal this process got
    return status == RunnerProcess.TERMINATED ? signal.getNow(status) : status;
  }

  /**
   * Completes when no remote node is left; never if there is none, or if this process serves a node
   * itself.
   */
  private CompletableFuture<Void> gone(Deployment deployment) {
    return request.own().isPresent() || request.remote().isEmpty()
        ? new CompletableFuture<>()
        : deployment.gone();
  }

  private Deployment deployment(Distribution distribution) throws InterruptedException {
    if (request.tensorFlow() && request.runner().isEmpty()) {
      System.err.println("warn: " + OpenServers.WARNING);
    }
    List<Node> nodes = request.remote().stream().map(slot -> node(slot, distribution)).toList();
    Duration lastWords = NodeMain.lastWords(request.remote().contains(request.roster().server()));
    return request.hosts().deployment(nodes, distribution, request.restarts(), lastWords);
  }

  private Node node(TaskId slot, Distribution distribution) {
    ClusterMembers roster = request.roster();
    return new Node(
        slot,
        roster.addresses().get(slot),
        request.nice().contains(slot.job()),
        (request.tensorFlow() ? TensorFlowMain.class : NodeMain.class).getName(),
        request.tensorFlow()
            ? ImmutableList.of(
                slot.toString(),
                roster.addresses().get(slot).toString(),
                workerThreads(),
                Boolean.toString(request.mayUseGpu()))
            : NodeSettings.words(
                slot,
                roster.server(),
                roster.spec().canonical(),
                roster.addresses().get(slot),
                request.insecure(),
                distribution.plugins()),
        request.insecure() ? Optional.empty() : Optional.of(store.signer()),
        book.map(AddressBook::new));
  }

  /** A TensorFlow server fixes them when it starts, and they decide the bits. */
  private String workerThreads() {
    return request.runnerOption("worker-threads").orElse("1");
  }

  private void announce(int up, int wanted) {
    String nodes = up == wanted ? Phrases.count(up, "node") : up + " of " + wanted + " nodes";
    System.out.println("cluster is up: " + nodes + "; " + next());
    System.out.flush();
  }

  /** Describes the next step once the cluster is up. */
  private String next() {
    if (request.runner().isPresent()) {
      return "starting the runner";
    }
    return "train on it with " + SuggestedCommand.of(request, book) + "\nCtrl-C takes it down";
  }

  /** The jars of this program. */
  static ImmutableList<Path> classPath() {
    return Splitter.on(File.pathSeparatorChar)
        .omitEmptyStrings()
        .splitToStream(System.getProperty("java.class.path"))
        .map(Path::of)
        .collect(ImmutableList.toImmutableList());
  }
}
