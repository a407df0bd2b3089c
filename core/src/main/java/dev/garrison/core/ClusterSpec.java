package dev.garrison.core;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.hash.Hashing;
import com.google.common.net.HostAndPort;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import com.google.gson.Strictness;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.LinkedHashMap;
import java.util.Map;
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
  private static final String FORM = "{\"job\": [\"host:port\", ...], ...}";
  private static final String ID = "id";
  private static final int ID_DIGITS = 16;

  /** A cluster without a name. */
  public ClusterSpec(ImmutableMap<String, ImmutableList<HostAndPort>> jobs) {
    this(jobs, Optional.empty());
  }

  /** Refuses a cluster without nodes. */
  public ClusterSpec {
    if (name.isPresent() && jobs.containsKey(ID)) {
      throw new UserException("cluster specification: \"id\" is given twice");
    }
    if (jobs.isEmpty()) {
      throw new UserException("cluster specification: expected " + FORM + ", got no job");
    }
  }

  /**
   * Reads the JSON form.
   *
   * @throws UserException if the text is not JSON or not of the form
   */
  public static ClusterSpec parse(String json) {
    // Not read as one object, in which the second of two equal names would silently win.
    JsonReader reader = new JsonReader(new StringReader(json));
    reader.setStrictness(Strictness.STRICT);
    Map<String, ImmutableList<HostAndPort>> jobs = new LinkedHashMap<>();
    Optional<String> name = Optional.empty();
    try {
      if (reader.peek() != JsonToken.BEGIN_OBJECT) {
        throw new UserException("cluster specification: expected " + FORM + ", got " + json);
      }
      reader.beginObject();
      while (reader.hasNext()) {
        String job = reader.nextName();
        if (job.equals(ID) && name.isEmpty() && reader.peek() == JsonToken.STRING) {
          name = Optional.of(reader.nextString());
        } else if (jobs.put(job, nodes(job, JsonParser.parseReader(reader))) != null) {
          throw new UserException("cluster specification: job \"" + job + "\" is given twice");
        }
      }
      reader.endObject();
      if (reader.peek() != JsonToken.END_DOCUMENT) {
        throw new UserException("cluster specification: not JSON: " + json);
      }
    } catch (IOException | JsonParseException e) {
      throw new UserException("cluster specification: not JSON: " + json, e);
    }
    return new ClusterSpec(ImmutableMap.copyOf(jobs), name);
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
          "cluster specification: no job \""
              + name
              + "\"; jobs: "
              + String.join(", ", jobs.keySet()));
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
    ImmutableSortedMap.copyOf(jobs)
        .forEach(
            (job, nodes) -> {
              JsonArray array = new JsonArray();
              nodes.forEach(node -> array.add(node.toString()));
              object.add(job, array);
            });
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

  private static ImmutableList<HostAndPort> nodes(String job, JsonElement value) {
    if (!value.isJsonArray() || value.getAsJsonArray().isEmpty()) {
      throw new UserException(
          "cluster specification: job \""
              + job
              + "\": expected [\"host:port\", ...], got "
              + value);
    }
    ImmutableList.Builder<HostAndPort> nodes = ImmutableList.builder();
    for (JsonElement node : value.getAsJsonArray()) {
      nodes.add(node(job, node));
    }
    return nodes.build();
  }

  private static HostAndPort node(String job, JsonElement node) {
    String where = "cluster specification: job \"" + job + "\": ";
    if (node.isJsonObject()) {
      // As the ECL programs' hosts.json has it
      JsonElement host = node.getAsJsonObject().get("addr");
      JsonElement port = node.getAsJsonObject().get("port");
      if (host != null && host.isJsonPrimitive() && port != null && port.isJsonPrimitive()) {
        return node(job, new JsonPrimitive(host.getAsString() + ":" + port.getAsString()));
      }
    }
    if (!node.isJsonPrimitive() || !node.getAsJsonPrimitive().isString()) {
      throw new UserException(where + "expected \"host:port\", got " + node);
    }
    try {
      return NodeAddresses.parseOrFree(node.getAsString());
    } catch (UserException e) {
      throw new UserException(where + e.getMessage(), e);
    }
  }
}
