package dev.garrison.aggregators.asynchronous;

import com.google.common.collect.EvictingQueue;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.NotEnoughProposalsException;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.Traits;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.Plugin;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * Kardam's filter for an asynchronous server: drops gradients that change faster than most workers'
 * do, and those of workers that were heard just before; dampens the rest.
 *
 * <p>Shapes: n rows of length d in, at most n out. Formula: a worker's coefficient is the maximum
 * of its last 25 values of ‖g − g′‖/‖θ − θ′‖, over consecutive gradients and the parameters they
 * were computed at. A row passes if the same ratio, taken against the last accepted row of an
 * earlier step, is at most the (N − f)-th smallest coefficient of all N workers; and if its worker
 * is not among those of the last 2f accepted rows. It is divided by 1 + its staleness. A worker
 * computes at the parameters that followed its previous proposal.
 *
 * <p>Requirement: N ≥ 3f + 1. The rule behind it is told f = 0. Until N − f workers have a
 * coefficient, the f longest rows of each step are dropped instead. Rows with a non-finite entry
 * are dropped.
 *
 * <p>Guarantee: none for a single step. The rule behind it is told f = 0, and relies on this
 * filter.
 *
 * <p>Inputs are not modified; one call at a time, for consecutive steps. Cost: O(nd); it keeps 2N +
 * 2 vectors.
 *
 * <p>Errors: {@link NotEnoughProposalsException} if no row passes.
 *
 * <p>Paper: Damaskinos et al., Asynchronous Byzantine Machine Learning (the case of SGD), ICML
 * 2018.
 */
@Plugin(
    name = "kardam",
    summary = "drops gradients that change too fast or come too often, dampens stale ones",
    paper = "Damaskinos et al. 2018, Asynchronous Byzantine Machine Learning, ICML")
@Traits(Traits.Trait.REJECTS_OFTEN)
public final class Kardam implements PreAggregator, TypedStateful {
  private final int f;
  private final ServerParameters server;
  private final GradientHistory[] workers;
  private final EvictingQueue<Integer> recent;
  private float[] lastGradient = {};
  private float[] lastParameters = {};
  private float[] now = {};
  private float[][] own = {};

  /**
   * @param cohort of a step's rows
   * @param copies tells the number N of all workers
   * @param server its parameters
   */
  public Kardam(Cohort cohort, Copies copies, ServerParameters server) {
    this.f = cohort.f();
    if (copies.senders() < 3 * f + 1) {
      throw new IllegalArgumentException(
          "kardam: needs n >= 3f + 1, got n=%d, f=%d".formatted(copies.senders(), f));
    }
    this.server = server;
    this.recent = EvictingQueue.create(2 * f);
    this.workers = new GradientHistory[copies.senders()];
    Arrays.setAll(workers, id -> new GradientHistory());
  }

  @Override
  public Cohort after(Cohort before) {
    return new Cohort(before.n(), 0);
  }

  @Override
  public Proposals apply(Proposals proposals) {
    if (own.length < proposals.count()) {
      own = new float[proposals.count()][proposals.dimension()];
      now = new float[proposals.dimension()];
    }
    server.copyTo(now);
    for (GradientHistory worker : workers) {
      worker.beginStep(now);
    }
    for (int i = 0; i < proposals.count(); i++) {
      workers[proposals.worker(i)].add(proposals.row(i));
    }
    double limit =
        Arrays.stream(workers)
            .mapToDouble(GradientHistory::coefficient)
            .sorted()
            .toArray()[workers.length - f - 1];
    IntPredicate plausible =
        Double.isFinite(limit)
            ? i -> ratio(proposals.row(i), workers[proposals.worker(i)].parameters()) <= limit
            : notAmongTheLongest(proposals);
    List<Integer> accepted = new ArrayList<>();
    int last = -1;
    for (int i = 0; i < proposals.count(); i++) {
      int id = proposals.worker(i);
      float[] row = proposals.row(i);
      if (Vectors.allFinite(row) && !recent.contains(id) && plausible.test(i)) {
        Vectors.scale(1f / (1 + workers[id].staleness()), row, own[accepted.size()], 0, row.length);
        accepted.add(id);
        recent.add(id);
        last = i;
      }
    }
    if (last < 0) {
      throw new NotEnoughProposalsException("kardam: no proposal passes the filter");
    }
    lastGradient = GradientHistory.copy(proposals.row(last), lastGradient);
    lastParameters =
        GradientHistory.copy(workers[proposals.worker(last)].parameters(), lastParameters);
    return new Proposals(
        proposals.step(), Ints.toArray(accepted), Arrays.copyOf(own, accepted.size()));
  }

  /** Without a limit, the published filter lets a first row of any length through. */
  private IntPredicate notAmongTheLongest(Proposals proposals) {
    double[] squared = RowNorms.squared(proposals.rows());
    double[] sorted = Arrays.stream(squared).sorted().toArray();
    return i -> sorted.length > f && squared[i] <= sorted[sorted.length - f - 1];
  }

  private double ratio(float[] gradient, float[] parameters) {
    double change = lastGradient.length == 0 ? 0 : Vectors.squaredDistance(gradient, lastGradient);
    return change == 0
        ? 0
        : Math.sqrt(change / Vectors.squaredDistance(parameters, lastParameters));
  }

  @Override
  public long keptVectors(int workers) {
    return 2L * workers + 2;
  }

  @Override
  public State save() {
    return State.ofEach("worker", List.of(workers))
        .putVector("gradient", lastGradient.clone())
        .putVector("parameters", lastParameters.clone())
        .putValue("recent", Ints.toArray(recent));
  }

  @Override
  public void load(State state) {
    lastGradient = state.vector("gradient").clone();
    lastParameters = state.vector("parameters").clone();
    recent.clear();
    recent.addAll(Ints.asList(state.value("recent", int[].class)));
    state.loadIntoEach("worker", List.of(workers));
  }

  @Override
  public void forget(int worker) {
    workers[worker] = new GradientHistory();
    recent.removeIf(id -> id == worker);
  }
}
