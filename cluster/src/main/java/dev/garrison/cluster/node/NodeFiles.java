package dev.garrison.cluster.node;

import com.google.common.base.Joiner;
import com.google.errorprone.annotations.concurrent.GuardedBy;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.core.ArgDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserPath;
import dev.garrison.experiments.Experiment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds what an experiment's paths mean on this node, and receives the offered files that it lacks.
 * Serves one connection. Any thread.
 */
final class NodeFiles implements AutoCloseable {
  private final PluginRegistry registry;
  private final Optional<Path> cache;

  /** By argument, in the order in which they come. */
  @GuardedBy("this")
  private final Map<String, CachedCopy> wanted = new LinkedHashMap<>();

  /** Where this node looked in vain, by the path that the run gave. */
  @GuardedBy("this")
  private final Map<Path, List<Path>> absent = new LinkedHashMap<>();

  @GuardedBy("this")
  private boolean closed;

  /** Without a cache, as at a site, it looks at no path and takes no file. */
  NodeFiles(PluginRegistry registry, Optional<Path> cache) {
    this.registry = registry;
    this.cache = cache;
  }

  /** The experiment with this node's paths. It can be built once nothing is {@link #wanted}. */
  synchronized PluginSpec locate(PluginSpec experiment, Open open) {
    if (closed || cache.isEmpty() || !registry.knows(Experiment.KIND, experiment.name())) {
      return experiment;
    }
    PluginSpec here = registry.spelled(Experiment.KIND, experiment);
    for (ArgDescription argument : registry.describe(Experiment.KIND, here.name()).arguments()) {
      String text = here.args().get(argument.name());
      if (text != null && argument.type().equals("path")) {
        Path given = UserPath.parse(text);
        Path found = locate(argument.name(), given, open);
        here = found.equals(given) ? here : here.set(argument.name(), found.toString());
      }
    }
    return here;
  }

  private synchronized Path locate(String argument, Path given, Open open) {
    List<Path> places = List.of(given, Path.of(open.getServerFolder()).resolve(given));
    Optional<Path> own = places.stream().filter(Files::exists).findFirst();
    if (!open.containsOffered(argument)) {
      if (own.isEmpty()) {
        absent.put(given, places.stream().map(Path::toAbsolutePath).distinct().toList());
      }
      return own.orElse(given);
    }
    CachedCopy copy =
        new CachedCopy(cache.orElseThrow(), given.toString(), open.getOfferedOrThrow(argument));
    Optional<Path> same =
        Stream.concat(places.stream(), Stream.of(copy.place()))
            .distinct()
            .filter(copy::isAt)
            .findFirst();
    if (same.isPresent()) {
      return same.get();
    }
    try {
      copy.begin();
      wanted.put(argument, copy);
      return copy.place();
    } catch (IOException e) {
      copy.close();
      // Other bytes may still hold the same examples, which the run's fingerprint will show
      return own.orElseThrow(() -> copy.unstored(e));
    }
  }

  synchronized boolean isClosed() {
    return closed;
  }

  /** The arguments whose files have yet to come. */
  synchronized List<String> wanted() {
    return List.copyOf(wanted.keySet());
  }

  /** Stores the next part, unless this is closed; returns whether it was the last one. */
  synchronized boolean add(ByteString part) {
    if (closed) {
      return false;
    }
    String first = wanted.keySet().iterator().next();
    if (wanted.get(first).add(part)) {
      wanted.remove(first).close();
    }
    return wanted.isEmpty();
  }

  /** Adds to a refusal about an absent file where this node looked for it. */
  synchronized String explain(String refusal) {
    return absent.entrySet().stream()
        .filter(file -> refusal.contains(file.getKey().toString()))
        .findFirst()
        .map(file ->
            "%s is not on this node, and the server does not send it; copy it to %s (%s)"
                .formatted(file.getKey(), Joiner.on(" or ").join(file.getValue()), refusal))
        .orElse(refusal);
  }

  @Override
  public synchronized void close() {
    closed = true;
    wanted.values().forEach(CachedCopy::close);
  }
}
