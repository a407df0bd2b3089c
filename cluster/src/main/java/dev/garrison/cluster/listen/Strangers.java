package dev.garrison.cluster.listen;

import com.google.common.collect.Iterables;
import com.google.common.collect.Iterators;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.listen.AddressHistory.Standing;
import java.net.InetAddress;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The connections that have proved no identity, by how far they have come. It chooses whose
 * handshake is next, and who makes room. Not thread-safe.
 *
 * <p>A flood can fill any single queue, so three share the handshakes. See {@link Turn}.
 *
 * <p>A flood displaces its own kind first: connections that have come as far, among those the ones
 * whose addresses have the same {@link Standing}, and among those the busiest address.
 */
final class Strangers {
  /** Who gets a handshake. Addresses take turns, and at each the oldest connection comes first. */
  private enum Turn {
    /** A known address, which no flood from other addresses can keep waiting. */
    KNOWN_ADDRESS,
    /** Any address, and new ones first, so that a flood uses its addresses up. */
    ANY_ADDRESS,
    /**
     * Any connection, by lot. A caller gives up after some seconds, so it would never reach the
     * head of a long queue.
     */
    LOT
  }

  private final SetMultimap<InetAddress, Caller> silent = LinkedHashMultimap.create();
  private final SetMultimap<InetAddress, Caller> waiting = LinkedHashMultimap.create();
  private final SetMultimap<InetAddress, Caller> served = LinkedHashMultimap.create();
  private final List<SetMultimap<InetAddress, Caller>> stages = List.of(silent, waiting, served);
  private final AddressHistory history;
  private final RandomGenerator lots;
  private final Iterator<Turn> turns = Iterators.cycle(Turn.values());

  Strangers(AddressHistory history, RandomGenerator lots) {
    this.history = history;
    this.lots = lots;
  }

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

  /** Records that a member has proved its identity from an address. */
  void vouch(Account member, InetAddress address) {
    history.vouch(member, address);
    // Or a member could jump the queue, by vouching for one address after another
    moveToEnd(address);
  }

  boolean isAnyWaiting() {
    return !waiting.isEmpty();
  }

  /** Serves the next one that waits. */
  Caller serveNext() {
    Caller next =
        switch (turns.next()) {
          case KNOWN_ADDRESS -> firstAt(Standing.KNOWN).orElseGet(this::firstAtAnyAddress);
          case ANY_ADDRESS -> firstAtAnyAddress();
          case LOT -> Iterables.get(waiting.values(), lots.nextInt(waiting.size()));
        };
    waiting.remove(next.address(), next);
    moveToEnd(next.address());
    served.put(next.address(), next);
    history.markTried(next.address());
    return next;
  }

  private Caller firstAtAnyAddress() {
    return firstAt(Standing.NEW).orElseGet(() -> oldestAt(waiting.keySet().iterator().next()));
  }

  private Optional<Caller> firstAt(Standing standing) {
    return waiting.keySet().stream()
        .filter(address -> history.standing(address) == standing)
        .findFirst()
        .map(this::oldestAt);
  }

  private Caller oldestAt(InetAddress address) {
    return waiting.get(address).iterator().next();
  }

  private void moveToEnd(InetAddress address) {
    waiting.putAll(address, waiting.removeAll(address));
  }

  /** Returns the connection that makes room for a new one. */
  Optional<Caller> victim() {
    Map<Standing, Group> groups = new EnumMap<>(Standing.class);
    Collections.max(stages, Comparator.comparingInt(SetMultimap::size))
        .asMap()
        .forEach((address, callers) ->
            groups.merge(
                history.standing(address), new Group(callers.size(), callers), Group::plus));
    return groups.values().stream()
        .max(Comparator.comparingInt(Group::size))
        .map(group -> group.busiest().iterator().next());
  }

  /** The number of connections from some addresses, and those from the first of the busiest. */
  private record Group(int size, Collection<Caller> busiest) {
    Group plus(Group later) {
      return new Group(
          size + later.size, later.busiest.size() > busiest.size() ? later.busiest : busiest);
    }
  }
}
