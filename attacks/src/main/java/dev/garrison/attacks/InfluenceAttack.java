package dev.garrison.attacks;

import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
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
public final class InfluenceAttack implements RowAttack, Stateful {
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

  private final OwnRows own = new OwnRows();

  /** Creates the attack. */
  public InfluenceAttack(KnownModel model, @ArgGroup Steering steering) {
    this.model = model;
    this.search = new GoalSearch(steering);
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    Row force = forceOnGhost(view);
    float beta = model.workerMomentum();
    Row velocity = momentum.faded(force, beta);
    RowArithmetic.add(1 - beta, force, velocity);
    Row minusOffset = goal.faded(force, OFFSET_MEMORY);
    if (model.workersLookAhead()) {
      RowArithmetic.add(model.rate() * beta, velocity, minusOffset);
      RowArithmetic.add(model.rate() * (1 - beta), force, minusOffset);
    } else {
      RowArithmetic.add(model.rate(), velocity, minusOffset);
    }
    search.forge(view, minusOffset, forged);
  }

  /** Returns g(θ + δ) − g(θ) − p. */
  private Row forceOnGhost(AdversaryView view) {
    Proposals honest = view.honest();

    List<Integer> workers = view.byzantine().asList();
    long step = honest.step();
    Batch batch = model.batch(workers.get((int) (step % workers.size())), step / workers.size());
    Row mean = spread.computeMean(honest);
    Row ghost = own.get(0, mean);
    Row gradient = own.get(1, mean);
    Row ghostGradient = own.get(2, mean);
    Row parameters = model.parameters(honest.space());
    parameters.copyTo(ghost);
    RowArithmetic.add(-1, goal.faded(mean, 1), ghost);
    model.gradient(parameters, batch, gradient);
    model.gradient(ghost, batch, ghostGradient);
    RowArithmetic.add(-1, gradient, ghostGradient);

    Row recentMeans = uphill.faded(mean, UPHILL_MEMORY);
    RowArithmetic.add(1, mean, recentMeans);
    RowArithmetic.addDirection(-PUSH * meanNorm(honest), recentMeans, ghostGradient);
    return ghostGradient;
  }

  private double meanNorm(Proposals honest) {
    double sum = 0;
    for (double norm : RowArithmetic.norms(honest.handles())) {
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
