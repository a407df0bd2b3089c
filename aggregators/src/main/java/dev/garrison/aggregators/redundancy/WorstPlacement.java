package dev.garrison.aggregators.redundancy;

import dev.garrison.aggregators.Indices;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Searches for the colluding workers that own the most batches, by branch and bound: workers are
 * added in the order of their ids, and a branch ends where even the best further workers could not
 * own more batches than the best set so far. A search that takes too long gives up; then the number
 * is the most that the colluders' copies could make up, which is never too small.
 */
final class WorstPlacement implements WorstCase {
  /** About a second. */
  private static final long NODES = 30_000_000;

  private final List<Indices> batches;
  private final int count;
  private final int majority;
  private final Map<Integer, Found> found = new ConcurrentHashMap<>();

  private record Found(int owned, boolean exact, Indices placement) {}

  WorstPlacement(List<Indices> batches) {
    this.batches = batches;
    this.count = batches.stream().flatMapToInt(Indices::stream).max().orElse(0) + 1;
    this.majority = batches.size() * batches.get(0).length() / count / 2 + 1;
  }

  @Override
  public int owned(int colluding) {
    Found best = found.computeIfAbsent(colluding, q -> new Search(q).run());
    return best.exact() ? best.owned() : atMost(colluding);
  }

  private int atMost(int colluding) {
    return (int) Math.min(count, (long) colluding * batches.get(0).length() / majority);
  }

  @Override
  public Indices placement(int colluding) {
    return found.computeIfAbsent(colluding, q -> new Search(q).run()).placement();
  }

  /** One search, for q colluding workers. One thread. */
  private final class Search {
    private final int colluding;
    private final int[] copies = new int[count];

    /** How many batches have exactly so many copies with colluders; the last is for a majority. */
    private final int[] having = new int[majority + 1];

    private final Deque<Integer> chosen = new ArrayDeque<>();
    private int best = -1;
    private Indices placement = Indices.of();
    private long nodes;

    Search(int colluding) {
      this.colluding = colluding;
    }

    Found run() {
      having[0] = count;
      extend(0);
      return new Found(best, nodes < NODES, placement);
    }

    private void extend(int from) {
      int left = colluding - chosen.size();
      if (left == 0) {
        if (having[majority] > best) {
          best = having[majority];
          placement = Indices.copyOf(chosen);
        }
        return;
      }
      if (++nodes >= NODES && best >= 0 || bound(left) <= best) {
        return;
      }
      for (int worker = from; worker <= batches.size() - left; worker++) {
        add(worker);
        extend(worker + 1);
        remove(worker);
      }
    }

    /** The most batches that could be owned with {@code left} further workers. */
    private int bound(int left) {
      long budget = (long) left * batches.get(0).length();
      long owned = having[majority];
      for (int missing = 1; missing <= Math.min(left, majority); missing++) {
        long some = Math.min(having[majority - missing], budget / missing);
        owned += some;
        budget -= some * missing;
      }
      return (int) owned;
    }

    private void add(int worker) {
      chosen.addLast(worker);
      batches.get(worker).forEach(batch -> move(batch, 1));
    }

    private void remove(int worker) {
      chosen.removeLast();
      batches.get(worker).forEach(batch -> move(batch, -1));
    }

    private void move(int batch, int by) {
      having[Math.min(majority, copies[batch])]--;
      copies[batch] += by;
      having[Math.min(majority, copies[batch])]++;
    }
  }
}
