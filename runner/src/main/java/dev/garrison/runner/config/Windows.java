package dev.garrison.runner.config;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.math.LongMath;
import java.math.RoundingMode;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Which proposals make each step of an asynchronous server, in virtual time: a worker of pace p
 * takes p units for a gradient. A step is made when B workers have sent one, and these go on at the
 * new parameters; more of the same worker at the old ones would count no more than one. All others
 * stay at what they do. Byzantine workers take no time, so each has its share in every step, and no
 * more.
 *
 * <p>Equally fast workers count equally often. Of those that are done at one time, the one with the
 * fewest turns is first. A staleness limit can still drop the same workers again and again, so one
 * that is two turns ahead of its equals pauses for a gradient's time. One thread.
 */
public final class Windows implements Participation {
  /**
   * One step.
   *
   * @param versions the step at whose parameters each worker's proposal was computed, by its id
   * @param time when the step is made
   * @param needed versions at which workers still compute
   */
  public record Window(
      ImmutableSortedMap<Integer, Long> versions, long time, ImmutableSet<Long> needed) {}

  /** The clock between two steps, with an element of each array for each worker. */
  public record Clock(long next, long time, long[] ends, long[] versions, long[] turns) {}

  private final Arrivals arrivals;
  private final WorkerRoles population;
  private final long[] ends;
  private final long[] versions;
  private final long[] turns;
  private long next;
  private long time;
  private Optional<Window> latest = Optional.empty();

  /**
   * @param population who is Byzantine
   */
  public Windows(Arrivals arrivals, WorkerRoles population) {
    this.turns = new long[population.workers()];
    this.arrivals = arrivals;
    this.population = population;
    this.ends = new long[population.workers()];
    this.versions = new long[population.workers()];
    begin();
  }

  /** The clock of a run with an asynchronous server. */
  public Windows(RunConfig config) {
    this(config.arrivals().orElseThrow(), config.population());
  }

  private void begin() {
    next = 0;
    time = 0;
    Arrays.fill(versions, 0);
    Arrays.fill(turns, 0);
    Arrays.setAll(ends, worker -> arrivals.paces().units().get(worker));
  }

  /**
   * The proposals of a step, if everybody answers. Steps in order cost little; an earlier one is
   * counted out anew.
   */
  public Window window(long step) {
    return latest.filter(made -> step == next - 1).orElseGet(() -> make(step, all -> Set.of()));
  }

  /** Makes a step. The next workers take the places of those that send nothing. */
  public Window make(long step, VirtualWorkers workers) {
    if (step < next) {
      begin();
    }
    while (next < step) {
      fill(next++, all -> Set.of());
    }
    latest = Optional.of(fill(next++, workers));
    return latest.get();
  }

  private Window fill(long step, VirtualWorkers workers) {
    SortedMap<Integer, Long> came = new TreeMap<>();
    population.byzantine().forEach(worker -> came.put(worker, step));
    Map<Integer, Long> unasked = new TreeMap<>(came);
    Set<Integer> done = new HashSet<>(came.keySet());
    while (true) {
      if (came.size() < arrivals.buffer() && done.size() < workers()) {
        int worker = first(done);
        time = Math.max(time, ends[worker]);
        if (arrivals.counts(step - versions[worker])) {
          came.put(worker, versions[worker]);
          unasked.put(worker, versions[worker]);
          done.add(worker);
        } else {
          workers.dropped(worker);
          restart(worker, step);
        }
      } else if (unasked.isEmpty()) {
        break;
      } else {
        Set<Integer> silent = workers.ask(unasked);
        came.keySet().removeAll(silent);
        unasked.clear();
      }
    }
    done.forEach(worker -> restart(worker, step + 1));
    takeTurns(done);
    ImmutableSet.Builder<Long> needed = ImmutableSet.builder();
    for (int worker = 0; worker < versions.length; worker++) {
      if (!population.byzantine().contains(worker)) {
        needed.add(versions[worker]);
      }
    }
    return new Window(ImmutableSortedMap.copyOfSorted(came), time, needed.build());
  }

  private void takeTurns(Set<Integer> done) {
    done.forEach(worker -> turns[worker]++);
    List<Integer> paces = arrivals.paces().units();
    Map<Integer, Long> fewest = new HashMap<>();
    for (int worker = 0; worker < turns.length; worker++) {
      fewest.merge(paces.get(worker), turns[worker], Math::min);
    }
    for (int worker : done) {
      if (turns[worker] > fewest.get(paces.get(worker)) + 1) {
        ends[worker] += paces.get(worker);
      }
    }
  }

  /** The clock between two steps. It depends on who has answered, so a checkpoint holds it. */
  public Clock state() {
    return new Clock(next, time, ends.clone(), versions.clone(), turns.clone());
  }

  /** Sets the clock to a {@link #state} of as many workers. */
  public void restore(Clock clock) {
    checkArgument(clock.ends().length == ends.length, "it counts other workers");
    Arrays.setAll(ends, worker -> clock.ends()[worker]);
    Arrays.setAll(versions, worker -> clock.versions()[worker]);
    Arrays.setAll(turns, worker -> clock.turns()[worker]);
    next = clock.next();
    time = clock.time();
    latest = Optional.empty();
  }

  private void restart(int worker, long version) {
    versions[worker] = version;
    ends[worker] = time + arrivals.paces().units().get(worker);
  }

  /** The worker that is done first, without some; ties go by fewest turns, then by id. */
  private int first(Set<Integer> without) {
    int first = -1;
    for (int worker = 0; worker < ends.length; worker++) {
      if (!without.contains(worker)
          && (first < 0
              || ends[worker] < ends[first]
              || (ends[worker] == ends[first] && turns[worker] < turns[first]))) {
        first = worker;
      }
    }
    return first;
  }

  @Override
  public int workers() {
    return population.workers();
  }

  @Override
  public long steps(long takenPart) {
    return LongMath.divide(takenPart * workers(), arrivals.buffer(), RoundingMode.CEILING);
  }

  @Override
  public Optional<ImmutableSet<Integer>> at(long step) {
    return Optional.of(window(step).versions().keySet());
  }
}
