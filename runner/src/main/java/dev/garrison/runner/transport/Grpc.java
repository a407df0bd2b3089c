package dev.garrison.runner.transport;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.Neighbours;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.cluster.dial.AddressBook;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.dial.Route;
import dev.garrison.cluster.listen.ListenProblem;
import dev.garrison.cluster.peers.PeerNode;
import dev.garrison.cluster.peers.PeerSetup;
import dev.garrison.cluster.remote.DataOffer;
import dev.garrison.cluster.remote.RemoteEvaluator;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.Plugin;
import dev.garrison.core.UserException;
import dev.garrison.core.marks.Internal;
import dev.garrison.runner.config.ClusterConfig;
import dev.garrison.runner.config.PeerConfig;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Supports;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Runs the workers on the nodes of a cluster, to which this process connects in the background.
 * Sends vectors over TLS, and proposals over UDP if configured to.
 */
@Plugin(name = "grpc", summary = "workers on the nodes of a cluster, over TLS and maybe UDP")
@Supports({
  Feature.BUFFERING,
  Feature.PEERS,
  Feature.DATAGRAMS,
  Feature.RESYNC,
  Feature.CREDENTIALS,
  Feature.ADDRESS_BOOK,
  Feature.PRIVACY,
  Feature.NODE_DATA
})
public final class Grpc implements Transport {
  private final RunConfig config;
  private final Optional<Credentials> credentials;
  private RunNotes notes = new RunNotes();
  private DataOffer data = DataOffer.none();

  /**
   * Reads this process's credentials, from their folder or from standard input.
   *
   * @throws UserException if there are none, or the run has neither a cluster nor peers
   */
  public Grpc(RunConfig config) {
    this.config = config;
    if (config.peers().isPresent()) {
      PeerConfig peers = config.peers().get();
      this.credentials =
          peers.credentials().map(folder -> credentials(folder, peers.spec(), peers.slot()));
    } else {
      ClusterConfig cluster = cluster();
      this.credentials =
          cluster
              .credentials()
              .map(folder -> credentials(folder, cluster.spec(), cluster.server()));
    }
  }

  private ClusterConfig cluster() {
    return Clusters.of(config);
  }

  private static Credentials credentials(Path folder, ClusterSpec spec, TaskId slot) {
    try {
      return folder.equals(ClusterConfig.STANDARD_INPUT)
          ? given(slot)
          : new CredentialStore(folder, spec).read(slot);
    } catch (UserException e) {
      boolean here =
          spec.nodes().stream().allMatch(node -> NodeAddresses.loopback(node).isPresent());
      throw (here ? e.withRemedy("nodes on one machine can do without, with --insecure") : e)
          .inOption(HostFlags.CREDENTIALS.name());
    }
  }

  private static Credentials given(TaskId slot) {
    try {
      Credentials given = Credentials.read(System.in);
      if (!given.slot().equals(slot)) {
        throw new UserException("expected those of %s, got %s".formatted(slot, given));
      }
      return given;
    } catch (IOException e) {
      throw new UserException("not on standard input: " + e.getMessage(), e);
    }
  }

  @Internal
  @Override
  public void reportTo(RunNotes ofRun) {
    notes = ofRun;
  }

  @Override
  public WorkerPool open(TransportRun run) {
    data = Clusters.offer(config, run, notes);
    return Clusters.pool(
        config,
        run,
        cluster().workers().stream().map(this::route).collect(ImmutableList.toImmutableList()),
        Optional.empty(),
        data,
        notes);
  }

  private Route route(NodeAddress node) {
    Optional<Path> book = cluster().addressBook();
    if (book.isEmpty() && node.address().getPort() == 0) {
      throw HostFlags.SERVER.refusal(
          node + " chooses its own port; give --address-book as garrison deploy prints it");
    }
    return book.isPresent()
        ? new AddressBook(book.get()).route(node, credentials)
        : new Dialler(node, credentials);
  }

  @Override
  public Neighbours neighbours(PeerRun run) {
    PeerConfig peers =
        config
            .peers()
            .orElseThrow(() -> new UserException("grpc: needs nodes; name them with --peers"));
    HostAndPort own = peers.nodes().get(peers.node()).address();
    try {
      return PeerNode.open(
          new PeerSetup(
              peers.node(),
              own,
              run.neighbours().stream()
                  .boxed()
                  .collect(
                      ImmutableSortedMap.toImmutableSortedMap(
                          Integer::compare, id -> id, peers.nodes()::get)),
              credentials,
              run.dimension(),
              run.codec(),
              run.agreement()));
    } catch (IOException e) {
      try {
        throw new UncheckedIOException(ListenProblem.explained(own, e));
      } catch (UserException explained) {
        throw explained.inOption(HostFlags.PEERS.name());
      }
    } catch (UserException e) {
      throw e.inOption(HostFlags.PEERS.name());
    }
  }

  @Override
  public Evaluator evaluator(TransportRun run, Evaluator here) {
    return cluster()
        .evaluator()
        .<Evaluator>map(node ->
            new NodeEvaluator(
                new RemoteEvaluator(route(node), run.setup(), data), here, run.stopAsked()))
        .orElse(here);
  }
}
