package dev.garrison.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import com.google.common.net.HostAndPort;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.garrison.core.text.UserJson;
import java.util.List;
import java.util.Optional;

/**
 * The nodes of a cluster by job, {@code {"job": ["host:port", ...], ...}}. A node may also be
 * {@code {"addr": "host", "port": "7000"}}. Port 0 lets a node choose a free one. A property {@code
 * "id": "NAME"} names the cluster. Immutable.
 *
 * @param jobs nodes in the order given, by job name; no job is empty
 * @param name makes it the same cluster at any addresses; empty if the addresses tell which it is
 */
public record ClusterSpec(
    ImmutableMap<String, ImmutableList<HostAndPort>> jobs, Optional<String> name) {
  static final int MAX_NODES = 100_000;

  private static final String FORM = "{\"job\": [\"host:port\", ...], ...}";
  private static final String ID = "id";
  private static final int ID_DIGITS = 16;

  /** A cluster without a name. */
  public ClusterSpec(ImmutableMap<String, ImmutableList<HostAndPort>> jobs) {
    this(jobs, Optional.empty());
  }

  /** Refuses a cluster without nodes, or with too many. */
  public ClusterSpec {
    if (name.isPresent() && jobs.containsKey(ID)) {
      throw new UserException("cluster specification: \"id\" is given twice");
    }
    if (jobs.isEmpty()) {
      throw new UserException("cluster specification: expected " + FORM + ", got no job");
    }
    // Jobs may share an address, and the nodes of one job may share the port 0 of their host
    long addresses = jobs.values().stream().flatMap(List::stream).distinct().count();
    if (addresses > MAX_NODES || jobs.values().stream().anyMatch(job -> job.size() > MAX_NODES)) {
      throw new UserException("cluster specification: more nodes than the limit of " + MAX_NODES);
    }
  }

  /**
   * Reads the JSON form.
   *
   * @throws UserException if the text is not JSON or not of the form
   */
  public static ClusterSpec parse(String json) {
    return of(UserJson.parse("cluster specification", json));
  }

  static ClusterSpec of(UserJson json) {
    if (!json.isObject()) {
      throw json.expected(FORM);
    }
    Optional<String> name = json.find(ID).filter(UserJson::isText).map(UserJson::text);
    ImmutableMap.Builder<String, ImmutableList<HostAndPort>> jobs = ImmutableMap.builder();
    for (String job : json.members().keySet()) {
      if (!job.equals(ID) || name.isEmpty()) {
        jobs.put(job, addresses(json.get(job)));
      }
    }
    return new ClusterSpec(jobs.buildOrThrow(), name);
  }

  /**
   * The nodes of a job.
   *
   * @throws UserException naming the jobs there are
   */
  public ImmutableList<HostAndPort> job(String name) {
    ImmutableList<HostAndPort> nodes = jobs.get(name);
    if (nodes == null) {
      throw new UserException(
          "cluster specification: no job \"%s\"; jobs: %s"
              .formatted(name, String.join(", ", jobs.keySet())));
    }
    return nodes;
  }

  /** Every node once. */
  public ImmutableSet<HostAndPort> nodes() {
    return jobs.values().stream()
        .flatMap(ImmutableList::stream)
        .collect(ImmutableSet.toImmutableSet());
  }

  /** Whether some node chooses its own port, so that only an address book tells where it is. */
  public boolean hasFreePorts() {
    return nodes().stream().anyMatch(node -> node.getPort() == 0);
  }

  /**
   * This cluster, if all its ports are known.
   *
   * @param who needs them, for the message
   * @throws UserException if one is 0
   */
  public ClusterSpec withFixedPorts(String who) {
    if (hasFreePorts()) {
      throw new UserException(
          "port 0: " + who + " must know all ports beforehand; give each node one");
    }
    return this;
  }

  /** The JSON form on one line, jobs by name: equal texts for equal clusters. */
  public String canonical() {
    JsonObject object = new JsonObject();
    name.ifPresent(own -> object.addProperty(ID, own));
    for (String job : ImmutableList.sortedCopyOf(jobs.keySet())) {
      JsonArray array = new JsonArray();
      jobs.get(job).forEach(node -> array.add(node.toString()));
      object.add(job, array);
    }
    return object.toString();
  }

  /**
   * Which cluster this is: the first 16 hexadecimal digits of the SHA-256 of its name, or else of
   * its canonical form.
   */
  public String id() {
    return Hashing.sha256()
        .hashString(name.orElseGet(this::canonical), UTF_8)
        .toString()
        .substring(0, ID_DIGITS);
  }

  private static ImmutableList<HostAndPort> addresses(UserJson job) {
    if (!job.isList() || job.items().isEmpty()) {
      throw job.expected("[\"host:port\", ...]");
    }
    return job.items().stream().map(ClusterSpec::address).collect(ImmutableList.toImmutableList());
  }

  private static HostAndPort address(UserJson node) {
    if (!node.isText() && !node.isObject()) {
      throw node.expected("\"host:port\"");
    }
    // An object is the form of the ECL programs' hosts.json
    String text =
        node.isText() ? node.text() : node.get("addr").word() + ":" + node.get("port").integer();
    try {
      return NodeAddresses.parseOrFree(text);
    } catch (UserException e) {
      throw node.error(e);
    }
  }
}
