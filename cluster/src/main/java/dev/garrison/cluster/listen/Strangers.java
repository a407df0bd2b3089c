package dev.garrison.cluster.listen;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The connections that have proved no identity, by how far they have come. A flood displaces its
 * own kind first: connections that have come as far, and among those the busiest address. Not
 * thread-safe.
 */
final class Strangers {
  private final SetMultimap<InetAddress, Caller> silent = LinkedHashMultimap.create();
  private final SetMultimap<InetAddress, Caller> waiting = LinkedHashMultimap.create();
  private final SetMultimap<InetAddress, Caller> served = LinkedHashMultimap.create();
  private final List<SetMultimap<InetAddress, Caller>> stages = List.of(silent, waiting, served);

  int size() {
    return silent.size() + waiting.size() + served.size();
  }

  void add(Caller caller) {
    silent.put(caller.address(), caller);
  }

  void remove(Caller caller) {
    stages.forEach(stage -> stage.remove(caller.address(), caller));
  }

  /** Lets a connection that has sent its first bytes wait for its handshake. */
  void spoke(Caller caller) {
    if (silent.remove(caller.address(), caller)) {
      waiting.put(caller.address(), caller);
    }
  }

  boolean isAnyWaiting() {
    return !waiting.isEmpty();
  }

  /** Serves the next one that waits. Addresses take turns, and at each the oldest comes first. */
  Caller serveNext() {
    InetAddress address = waiting.keySet().iterator().next();
    // Adding the others again moves the address to the end
    List<Caller> queue = List.copyOf(waiting.removeAll(address));
    waiting.putAll(address, queue.subList(1, queue.size()));
    served.put(address, queue.getFirst());
    return queue.getFirst();
  }

  /** Returns the connection that makes room for a new one. */
  Optional<Caller> victim() {
    return Collections.max(stages, Comparator.comparingInt(SetMultimap::size))
        .asMap()
        .values()
        .stream()
        .max(Comparator.comparingInt(Collection::size))
        .map(atAddress -> atAddress.iterator().next());
  }
}
