package dev.garrison.cluster.tls;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.UncheckedIo;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * The folder with the credentials of one cluster's members, which only its owner can read: {@code
 * authority.pem} and {@code authority-key.pem}, and one {@code <job>-<index>.credentials} for each
 * slot. The machine that deploys the cluster has all the files; a machine that only trains on it
 * needs just the file of its own slot. One thread; several processes may issue credentials at the
 * same time.
 */
public final class CredentialStore {
  private static final String SPECIFICATION = "cluster.json";
  private static final Duration RENEWED_BEFORE = Duration.ofDays(30);
  private static final Logger LOG = LogManager.getLogger();
  private static final Comparator<Deployed> LAST_FIRST =
      Comparator.comparing(Deployed::at)
          .reversed()
          .thenComparing(deployed -> deployed.store().folder());

  private record Deployed(FileTime at, CredentialStore store) {}

  private final ClusterSpec cluster;
  private final PrivateFolder folder;

  /**
   * @param clusters folder of all clusters, see {@link #clusters}
   */
  public CredentialStore(Path clusters, ClusterSpec cluster) {
    this(cluster, new PrivateFolder(clusters.resolve(cluster.id())));
  }

  private CredentialStore(ClusterSpec cluster, PrivateFolder folder) {
    this.cluster = cluster;
    this.folder = folder;
  }

  /**
   * The folder of the user's clusters: {@code $XDG_CONFIG_HOME/garrison/clusters}, or below {@code
   * ~/.config}.
   *
   * @param environment variables of the process
   */
  public static Path clusters(Map<String, String> environment) {
    Path home = Path.of(environment.getOrDefault("HOME", System.getProperty("user.home")));
    // The XDG specification requires that relative paths are ignored
    return Optional.ofNullable(environment.get("XDG_CONFIG_HOME"))
        .map(Path::of)
        .filter(Path::isAbsolute)
        .orElse(home.resolve(".config"))
        .resolve("garrison")
        .resolve("clusters");
  }

  /**
   * Opens the store in a cluster's folder.
   *
   * @return empty if there is no {@code cluster.json} in it
   * @throws UserException if it cannot be read
   */
  public static Optional<CredentialStore> of(Path folder) {
    Path specification = folder.resolve(SPECIFICATION);
    if (!Files.isRegularFile(specification)) {
      return Optional.empty();
    }
    checkFormat(folder);
    try {
      ClusterSpec cluster = ClusterSpec.parse(Files.readString(specification));
      return Optional.of(new CredentialStore(cluster, new PrivateFolder(folder)));
    } catch (IOException e) {
      throw UserException.unreadable(specification, e);
    } catch (UserException e) {
      throw new UserException(specification + ": " + e.getMessage(), e);
    }
  }

  /**
   * The stores of the clusters in which the slot's node has the given address, the last deployed
   * first. Logs a warning for each folder that cannot be read, and skips it.
   *
   * @param clusters folder of all clusters, see {@link #clusters}; need not exist
   * @throws UserException if it cannot be read
   */
  public static ImmutableList<CredentialStore> withNode(
      Path clusters, TaskId slot, HostAndPort node) {
    if (!Files.isDirectory(clusters)) {
      return ImmutableList.of();
    }
    List<Deployed> found = new ArrayList<>();
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(clusters)) {
      for (Path folder : folders) {
        readable(folder)
            .filter(store -> store.isAt(node, slot))
            .ifPresent(store -> found.add(new Deployed(store.lastIssued(), store)));
      }
    } catch (IOException e) {
      throw UserException.unreadable(clusters, e);
    }
    return found.stream()
        .sorted(LAST_FIRST)
        .map(Deployed::store)
        .collect(ImmutableList.toImmutableList());
  }

  /** The cluster's folder; it does not exist before the first credentials are issued. */
  public Path folder() {
    return folder.path();
  }

  /**
   * Reads the credentials that were issued for a slot, after waiting for a deployer that is just
   * starting.
   *
   * @throws UserException if there are none, or they are damaged, expired or readable by others
   */
  public Credentials read(TaskId slot) {
    checkFormat(folder.path());
    Path file = folder.path().resolve(name(slot));
    StartingDeployer.await(file);
    Credentials credentials;
    try {
      credentials =
          stored(slot)
              .orElseThrow(() ->
                  new UserException(
                      file
                          + ": no such file; deploy the cluster first, or copy the file from"
                          + " where it was deployed"));
    } catch (IOException e) {
      throw UserException.unreadable(file, e);
    }
    if (end(credentials).isBefore(Instant.now())) {
      throw new UserException(
          file + ": expired at " + end(credentials) + "; deploy the cluster again to renew it");
    }
    return credentials;
  }

  /**
   * Returns the credentials for a slot: the existing ones if they stay valid long enough, otherwise
   * new ones. The first call creates the cluster's authority. Each call marks this cluster as the
   * last deployed, see {@link #withNode}.
   *
   * @throws UserException if the folder cannot be written, or others may read its files
   */
  public Credentials issue(TaskId slot) {
    try (Closeable lock = folder.exclusive()) {
      CertificateAuthority authority = authority();
      Optional<Credentials> stored;
      try {
        stored = stored(slot);
      } catch (IOException e) {
        // Damaged, for example by a full disk: new ones are issued below
        stored = Optional.empty();
      }
      Optional<Credentials> good =
          stored
              .filter(old -> old.authority().equals(authority.certificate()))
              .filter(old -> end(old).isAfter(Instant.now().plus(RENEWED_BEFORE)));
      if (good.isPresent()) {
        folder.touch();
        return good.get();
      }
      Credentials issued;
      try {
        issued = authority.issue(slot);
      } catch (IllegalArgumentException e) {
        throw damaged(e);
      }
      folder.write(name(slot), issued.toBytes());
      folder.touch();
      return issued;
    } catch (IOException e) {
      throw new UserException(folder.path() + ": cannot be written: " + Reason.of(e), e);
    }
  }

  /**
   * The cluster's authority, which the first call creates.
   *
   * @throws UserException as {@link #issue}
   */
  public CertificateAuthority signer() {
    try (Closeable lock = folder.exclusive()) {
      return authority();
    } catch (IOException e) {
      throw new UserException(folder.path() + ": cannot be written: " + Reason.of(e), e);
    }
  }

  private CertificateAuthority authority() throws IOException {
    checkFormat(folder.path());
    folder.writeText(StoredFormat.KEY, StoredFormat.CREDENTIALS.current() + "\n");
    // Every time: a cluster with a name may have moved
    folder.writeText(SPECIFICATION, cluster.canonical() + "\n");
    Optional<String> key = folder.readText("authority-key.pem");
    if (key.isEmpty()) {
      CertificateAuthority created = CertificateAuthority.create(cluster.id());
      folder.writeText("authority.pem", created.certificate());
      // Written last: if this file exists, the others do too
      folder.writeText("authority-key.pem", created.privateKey());
      return created;
    }
    String certificate =
        folder
            .readText("authority.pem")
            .orElseThrow(() -> new NoSuchFileException("authority.pem"));
    try {
      return CertificateAuthority.of(certificate, key.get());
    } catch (IllegalArgumentException e) {
      throw damaged(e);
    }
  }

  private UserException damaged(IllegalArgumentException cause) {
    return new UserException(
        folder.path() + ": " + cause.getMessage() + "; remove the folder to start afresh", cause);
  }

  /** Formats 1 and 2 lack only the mark, and so does a folder into which one file was copied. */
  private static void checkFormat(Path folder) {
    Path file = folder.resolve(StoredFormat.KEY);
    if (Files.exists(file)) {
      StoredFormat.CREDENTIALS.check(
          file, UncheckedIo.read(file, () -> Files.readString(file)).strip());
    }
  }

  private Optional<Credentials> stored(TaskId slot) throws IOException {
    Optional<byte[]> bytes = folder.read(name(slot));
    if (bytes.isEmpty()) {
      return Optional.empty();
    }
    Credentials stored = Credentials.read(new ByteArrayInputStream(bytes.get()));
    if (!stored.slot().equals(slot) || !stored.cluster().equals(cluster.id())) {
      throw new IOException("these are " + stored);
    }
    return Optional.of(stored);
  }

  private boolean isAt(HostAndPort node, TaskId slot) {
    List<HostAndPort> nodes = cluster.jobs().getOrDefault(slot.job(), ImmutableList.of());
    return slot.index() < nodes.size() && nodes.get(slot.index()).equals(node);
  }

  private FileTime lastIssued() {
    return UncheckedIo.read(folder.path(), () -> Files.getLastModifiedTime(folder.path()));
  }

  private static Optional<CredentialStore> readable(Path folder) {
    try {
      return of(folder);
    } catch (UserException e) {
      LOG.warn("left out: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private static Instant end(Credentials credentials) {
    return credentials.ownCertificate().getNotAfter().toInstant();
  }

  private static String name(TaskId slot) {
    return slot.fileName("credentials");
  }
}
