package dev.garrison.data.sources;

import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Gives whole sources to workers, so that f bad sources spoil at most f workers. It needs no rows,
 * only each source's size or name. Stored runs depend on the results.
 */
public final class SourcePacking {
  private SourcePacking() {}

  /** Packs the largest source first, each into the worker with the fewest rows. */
  public static int[] bySize(long[] sizes, int workers) {
    return bySize(sizes, source -> false, workers);
  }

  /**
   * Packs by size, but puts the suspects together, so that any number of them spoils one worker.
   * They get more workers only if the other sources cannot fill the rest.
   *
   * @return each source's worker, or -1 for a source without rows
   */
  public static int[] bySize(long[] sizes, IntPredicate suspected, int workers) {
    Map<Boolean, List<Integer>> sources =
        IntStream.range(0, sizes.length)
            .filter(source -> sizes[source] > 0)
            .boxed()
            .sorted(Comparator.comparingLong(source -> -sizes[source]))
            .collect(Collectors.partitioningBy(source -> workers > 1 && suspected.test(source)));
    int sound =
        sources.get(true).isEmpty() ? workers : Math.min(workers - 1, sources.get(false).size());
    int[] packing = new int[sizes.length];
    Arrays.fill(packing, -1);
    fill(packing, sizes, sources.get(false), 0, sound);
    fill(packing, sizes, sources.get(true), sound, workers);
    return packing;
  }

  private static void fill(int[] packing, long[] sizes, List<Integer> sources, int from, int to) {
    long[] load = new long[to];
    PriorityQueue<Integer> emptiest =
        new PriorityQueue<>(
            Comparator.<Integer>comparingLong(worker -> load[worker])
                .thenComparingInt(worker -> worker));
    IntStream.range(from, to).forEach(emptiest::add);
    for (int source : sources) {
      int worker = emptiest.remove();
      packing[source] = worker;
      load[worker] += sizes[source];
      emptiest.add(worker);
    }
  }

  /**
   * Packs by a hash of each name, so that no source's rows can move another source. A worker that
   * stays empty takes a source from the fullest one, and only then does the list of names matter.
   *
   * @param names at least as many as there are workers
   */
  public static int[] byName(List<String> names, int workers) {
    int[] packing = names.stream().mapToInt(name -> home(name, workers)).toArray();
    int[] load = new int[workers];
    IntStream.of(packing).forEach(worker -> load[worker]++);
    for (int worker = 0; worker < workers; worker++) {
      if (load[worker] == 0) {
        int fullest = Ints.indexOf(load, Ints.max(load));
        packing[Ints.indexOf(packing, fullest)] = worker;
        load[fullest]--;
        load[worker]++;
      }
    }
    return packing;
  }

  /** Returns whether {@link #byName} has to fill a worker that the hashes leave empty. */
  public static boolean dependsOnList(List<String> names, int workers) {
    return names.stream().mapToInt(name -> home(name, workers)).distinct().count() < workers;
  }

  private static int home(String name, int workers) {
    return Math.floorMod(hash(name), workers);
  }

  /** Hashes a name as it is written, so that 007 and 7 differ. Stored splits depend on it. */
  public static long hash(String name) {
    return Hashing.murmur3_128().hashUnencodedChars(name).asLong();
  }
}
