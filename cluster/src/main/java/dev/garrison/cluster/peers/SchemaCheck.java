package dev.garrison.cluster.peers;

import com.google.protobuf.ByteString;
import dev.garrison.core.UserException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Compares the neighbours' schemas with a node's own. A node gives up only if all differ, so that
 * no hostile neighbour can stop it while it has an honest one. Any thread.
 */
final class SchemaCheck {
  static final String DIFFERS =
      "has another schema: columns, categories, scaling or classes differ; for tables, write one with"
          + " garrison data SPEC --write-schema FILE, and give all nodes schema:FILE";

  /** In an agreement, the schema's digest follows the settings' SHA-256. */
  private static final int SETTINGS_BYTES = 32;

  /** Time for the neighbours to receive this node's greeting, and so to learn the cause too. */
  private static final Duration LINGER = Duration.ofSeconds(1);

  private final ByteString own;
  private final int neighbours;

  /** When each of those that differ was first heard. */
  private final Map<Integer, Long> differing = new ConcurrentHashMap<>();

  SchemaCheck(PeerSetup setup) {
    own = schema(ByteString.fromHex(setup.agreement()));
    neighbours = setup.neighbours().size();
  }

  private static ByteString schema(ByteString agreement) {
    return agreement.substring(Math.min(SETTINGS_BYTES, agreement.size()));
  }

  /** Whether a neighbour's greeting has this node's schema. */
  boolean matches(int neighbour, ByteString agreement) {
    boolean same = schema(agreement).equals(own);
    if (same) {
      differing.remove(neighbour);
    } else {
      differing.putIfAbsent(neighbour, System.nanoTime());
    }
    return same;
  }

  /** Whether there is nobody left to wait for. */
  boolean isHopeless() {
    return allDiffer()
        && differing.values().stream()
            .allMatch(since -> System.nanoTime() - since > LINGER.toNanos());
  }

  void refuseIfAllDiffer() {
    if (allDiffer()) {
      throw new UserException("every neighbour " + DIFFERS);
    }
  }

  private boolean allDiffer() {
    return neighbours > 0 && differing.size() == neighbours;
  }
}
