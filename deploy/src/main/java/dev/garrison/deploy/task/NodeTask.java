package dev.garrison.deploy.task;

import com.google.common.base.Splitter;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.AddressBook;
import dev.garrison.cluster.dial.ThisHost;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.UserException;
import dev.garrison.deploy.node.Lease;
import dev.garrison.deploy.node.NodeService;
import dev.garrison.deploy.node.NodeSettings;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Any rank but 0: serves as a node while its lease lasts. After a signal it still serves an open
 * run for a while, so that the server can save. One thread.
 */
final class NodeTask {
  private static final Logger LOG = LogManager.getLogger();
  private static final int GLANCE_MILLIS = 100;
  private static final int LAST_SECONDS = 20;

  /** NFS may miss a file repeatedly while it is replaced. */
  private static final Duration ABSENCE = Duration.ofSeconds(2);

  /** Rank 0 may start so many leases later than a node. */
  private static final int FIRST_LEASES = 3;

  private final TaskRequest task;
  private final StopSignal stop;
  private int stopping;
  private boolean served;
  private long lastSeen;

  /** The words of the lease's file as it was last read; empty if there was none. */
  private List<String> heard = List.of();

  NodeTask(TaskRequest task, StopSignal stop) {
    this.task = task;
    this.stop = stop;
  }

  /** Returns the exit status. */
  int run() throws IOException, InterruptedException {
    if (task.meeting().isEmpty()) {
      try (NodeService node =
          start(
              task.cluster().job(task.slot().job()).get(task.slot().index()),
              task.mountedCredentials())) {
        serve(node, lease -> {});
      }
      // With 0, Kubeflow would take a job whose server never came for a success
      return stop.isAsked() ? ServerTask.TERMINATED : served ? 0 : 1;
    }
    PrivateFolder folder = new PrivateFolder(task.meeting().get());
    boolean again = true;
    while (again) {
      again = join(folder);
    }
    if (stop.isAsked()) {
      // An engine replaces only a rank that failed; mpirun would end the whole job instead
      return task.replaceable() ? ServerTask.TERMINATED : 0;
    }
    // A server that is done removes its lease
    return heard.isEmpty() ? 0 : 1;
  }

  /** Serves one session of rank 0; returns whether another has taken its place. */
  private boolean join(PrivateFolder folder) throws IOException, InterruptedException {
    Optional<Credentials> own = enrol(folder);
    if (own.isEmpty()) {
      return false;
    }
    String session = own.get().cluster();
    // Beside the server, a node need not be open to the network
    String host = heard.get(0).equals(ThisHost.name()) ? "127.0.0.1" : ThisHost.name();
    try (NodeService node =
        start(HostAndPort.fromParts(host, 0), own.filter(some -> !task.isInsecure()))) {
      new AddressBook(folder.path()).put(task.slot(), HostAndPort.fromParts(host, node.port()));
      serve(
          node,
          lease -> {
            if (listen(folder)) {
              lease.renew();
            }
            if (!heard.contains(session) && !node.isServing()) {
              lease.end();
            }
          });
    }
    return !heard.isEmpty() && !heard.contains(session);
  }

  /** Empty if the job ends meanwhile. */
  private Optional<Credentials> enrol(PrivateFolder folder)
      throws IOException, InterruptedException {
    Enrolment key = new Enrolment();
    boolean asked = false;
    Duration patience = task.lease().multipliedBy(FIRST_LEASES);
    for (long waited = 0; waited < patience.toMillis(); waited += GLANCE_MILLIS) {
      listen(folder);
      if (stop.await(GLANCE_MILLIS) || (asked && heard.isEmpty())) {
        return Optional.empty();
      }
      if (!asked && !heard.isEmpty()) {
        folder.writeText(task.slot().fileName(Rendezvous.REQUEST), key.request());
        asked = true;
      }
      List<String> answer =
          folder.readText(task.slot().fileName(Rendezvous.CERTIFICATE)).orElse("").lines().toList();
      if (answer.size() == 2 && answer.get(0).equals(key.request())) {
        listen(folder);
        return heard.isEmpty() ? Optional.empty() : Optional.of(key.accept(answer.get(1)));
      }
    }
    throw UserException.option(
        "rendezvous",
        folder.path(),
        "no answer of rank 0 for %d s; name a folder that all ranks share, or use garrison deploy, which needs none"
            .formatted(patience.toSeconds()));
  }

  /** Reads the lease's file; returns whether it has changed. */
  private boolean listen(PrivateFolder folder) {
    List<String> before = heard;
    try {
      Optional<String> text = folder.readText(Rendezvous.LEASE);
      if (text.isPresent()) {
        lastSeen = System.nanoTime();
        heard = Splitter.on(' ').splitToList(text.get());
      } else if (System.nanoTime() - lastSeen > ABSENCE.toNanos()) {
        heard = List.of();
      }
    } catch (IOException e) {
      // As NFS does when a file is replaced; if it lasts, the lease runs out
      LOG.debug("the lease cannot be read", e);
    }
    return !heard.equals(before);
  }

  private NodeService start(HostAndPort address, Optional<Credentials> own) throws IOException {
    return NodeService.start(
        new NodeSettings(
            task.slot(),
            TaskRequest.SERVER,
            task.cluster().canonical(),
            address,
            own.isEmpty(),
            task.plugins()),
        own);
  }

  private void serve(NodeService node, Consumer<Lease> look) throws InterruptedException {
    Lease lease = new Lease("the parameter server", task.lease());
    lease.await(() -> {
      if (node.isServing()) {
        served = true;
        lease.renew();
      }
      if (stop.isAsked() && (!node.isServing() || ++stopping > LAST_SECONDS)) {
        lease.end();
      }
      look.accept(lease);
    });
  }
}
