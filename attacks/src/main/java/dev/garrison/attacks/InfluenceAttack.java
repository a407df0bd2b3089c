package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.kernels.RowNorms;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Batch;
import dev.garrison.core.Plugin;
import dev.garrison.core.StateNames;
import dev.garrison.core.Stateful;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Raises the loss where the honest workers resist least. They soon undo a push in a direction where
 * the loss curves strongly, and hardly undo one in a flat direction.
 *
 * <p>Formula: the model is steered along the offset δ of a ghost model θ + δ, which takes the steps
 * of honest training and a steady push uphill. With the workers' momentum β and the rate η, m ← βm
 * + (1 − β)(g(θ + δ) − g(θ) − p), and δ ← 0.98δ − ηm. Here g is the gradient of an attacker's
 * batch, and p points along the running sum c ← 0.9c + μ of the honest means, at 0.15 of the honest
 * rows' mean norm. So δ approaches (H + 0.02/η)⁻¹p, for the Hessian H. The goal of a {@link
 * GoalSearch} is −δ.
 *
 * <p>The ghost looks ahead if the workers do. Not thread-safe. Cost: two gradients and the search.
 */
@Plugin(
    name = "influence",
    summary = "raises the loss where honest workers resist least, as far as the defence allows")
public final class InfluenceAttack implements ColludingAttack, Stateful {
  /** The ghost's push, in honest norms. It keeps the ghost where the loss is nearly quadratic. */
  private static final double PUSH = 0.15;

  /** The share of the offset that a step keeps. It bounds the offset in flat directions. */
  private static final float OFFSET_MEMORY = 0.98f;

  private static final float UPHILL_MEMORY = 0.9f;

  private final KnownModel model;
  private final GoalSearch search;
  private final HonestSpread spread = new HonestSpread();
  private final RunningSum uphill = new RunningSum();
  private final RunningSum momentum = new RunningSum();

  /** The sum is −δ. */
  private final RunningSum goal = new RunningSum();

  private float[] ghost = {};
  private float[] ghostGradient = {};
  private float[] gradient = {};

  /** Creates the attack. */
  public InfluenceAttack(KnownModel model, @ArgGroup Steering steering) {
    this.model = model;
    this.search = new GoalSearch(steering);
  }

  @Override
  public void forge(AdversaryView view, float[][] forged) {
    int d = view.honest().dimension();
    if (ghost.length != d) {
      ghost = new float[d];
      ghostGradient = new float[d];
      gradient = new float[d];
    }
    float[] force = forceOnGhost(view);
    float beta = model.workerMomentum();
    float[] velocity = momentum.faded(d, beta);
    Vectors.axpy(1 - beta, force, velocity);
    float[] minusOffset = goal.faded(d, OFFSET_MEMORY);
    if (model.workersLookAhead()) {
      Vectors.axpy(model.rate() * beta, velocity, minusOffset);
      Vectors.axpy(model.rate() * (1 - beta), force, minusOffset);
    } else {
      Vectors.axpy(model.rate(), velocity, minusOffset);
    }
    search.forge(view, minusOffset, forged);
  }

  /** Returns g(θ + δ) − g(θ) − p. */
  private float[] forceOnGhost(AdversaryView view) {
    Proposals honest = view.honest();
    int d = honest.dimension();
    List<Integer> workers = view.byzantine().asList();
    long step = honest.step();
    Batch batch = model.batch(workers.get((int) (step % workers.size())), step / workers.size());
    System.arraycopy(model.parameters(), 0, ghost, 0, d);
    Vectors.axpy(-1, goal.faded(d, 1), ghost);
    model.gradient(model.parameters(), batch, gradient);
    model.gradient(ghost, batch, ghostGradient);
    Vectors.axpy(-1, gradient, ghostGradient);

    spread.computeMean(honest);
    float[] recentMeans = uphill.faded(d, UPHILL_MEMORY);
    Vectors.axpy(1, spread.mean(), recentMeans);
    Directions.add(-PUSH * meanNorm(honest), recentMeans, ghostGradient);
    return ghostGradient;
  }

  private double meanNorm(Proposals honest) {
    double sum = 0;
    for (double norm : RowNorms.of(honest.rows())) {
      sum += norm;
    }
    return sum / honest.count();
  }

  private Map<String, RunningSum> sums() {
    return Map.of("uphill", uphill, "momentum", momentum, "goal", goal);
  }

  @Override
  public Map<String, float[]> state() {
    Map<String, float[]> state = new HashMap<>();
    sums().forEach((name, sum) -> state.putAll(StateNames.prefix(name, sum.state())));
    return state;
  }

  @Override
  public void restore(Map<String, float[]> state) {
    sums().forEach((name, sum) -> sum.restore(StateNames.unprefix(name, state)));
  }
}
