package dev.garrison.deploy.task;

import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.process.FolderLock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Rank 0's side of the folder in which the ranks of a job meet. Only the job's user can write
 * there, which proves who a node is. No file has a secret. One thread.
 *
 * <p>Rank 0 rewrites {@code lease} with its host, its session and a count. A node writes its public
 * key to {@code SLOT.request}, reads {@code SLOT.certificate}, and writes {@code SLOT.address}. A
 * node that is started again does the same. The module for Spark copies these files between
 * machines.
 */
final class Rendezvous implements AutoCloseable {
  static final String LEASE = "lease";
  static final String REQUEST = "request";
  static final String CERTIFICATE = "certificate";

  private static final Logger LOG = LogManager.getLogger();

  private final PrivateFolder folder;
  private final FolderLock lock;
  private final String host;
  private final List<TaskId> slots;
  private final String session = Long.toHexString(new SecureRandom().nextLong());
  private final CertificateAuthority authority = CertificateAuthority.create(session);
  private final Map<TaskId, String> answered = new HashMap<>();
  private long beats;
  private boolean warned;
  private boolean kept;

  /**
   * Makes the folder, or takes over one that a killed job has left.
   *
   * @param nodes their number
   * @param host what the nodes call this machine
   * @throws UserException if it cannot be made, or another job has it
   */
  Rendezvous(Path path, int nodes, String host) {
    this.host = host;
    this.folder = new PrivateFolder(path);
    this.slots =
        IntStream.range(0, nodes)
            .mapToObj(index -> new TaskId(TaskRequest.WORKERS, index))
            .toList();
    try {
      folder.create();
      this.lock =
          FolderLock.tryLock(path)
              .orElseThrow(() ->
                  UserException.option(
                      "rendezvous",
                      path,
                      "another job with the same command meets there; name another folder"));
      for (TaskId slot : slots) {
        Files.deleteIfExists(address(slot));
      }
    } catch (IOException e) {
      throw UserException.option(
              "rendezvous", path, Reason.of(e) + "; name a folder that all ranks can write to")
          .because(e);
    }
  }

  Credentials server() {
    return authority.issue(TaskRequest.SERVER);
  }

  /** Renews the lease and answers new requests. Nodes that serve the run stay if that fails. */
  void beat() {
    try {
      answer();
    } catch (IOException e) {
      if (!warned) {
        LOG.warn("no node can join at the moment: {}", Reason.withFile(e));
      }
      warned = true;
    }
  }

  private void answer() throws IOException {
    folder.writeText(LEASE, host + " " + session + " " + beats++);
    for (TaskId slot : slots) {
      Optional<String> request = folder.readText(slot.fileName(REQUEST));
      try {
        if (request.isPresent() && !request.get().equals(answered.get(slot))) {
          folder.writeText(
              slot.fileName(CERTIFICATE),
              request.get() + "\n" + authority.certify(slot, request.get()));
          answered.put(slot, request.get());
        }
      } catch (IllegalArgumentException e) {
        answered.put(slot, request.orElseThrow());
        LOG.warn("{}: {}", slot, e.getMessage());
      }
    }
  }

  /** Number of nodes that have not said their address. */
  long missing() {
    return slots.stream().filter(slot -> !Files.exists(address(slot))).count();
  }

  private Path address(TaskId slot) {
    return folder.path().resolve(slot.fileName("address"));
  }

  /** Leaves the folder to the next server, for which the nodes then wait. */
  void keep() {
    kept = true;
  }

  /** Removes the folder, which ends the nodes, unless it is kept. */
  @Override
  public void close() {
    try {
      lock.close();
      if (kept) {
        return;
      }
      Files.deleteIfExists(folder.path().resolve(LEASE));
      Durable.discard(folder.path());
    } catch (IOException e) {
      // The run's status is not about this
      LOG.warn("{} is left behind: {}", folder.path(), Reason.of(e));
    }
  }
}
