package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.primitives.Floats;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Teaches that one attacker's examples belong to the classes that it lacks, or else to its rarest
 * one. Under a logit offset, honest workers who lack the same classes hardly resist that.
 *
 * <p>Formula: the goal of a {@link GoalSearch} is the running sum c ← 0.9c + g, where g is the
 * gradient of the first attacker's batch with other labels. Of the m classes that its batches have
 * had least often, label y becomes number y mod m, or the next if that is y itself.
 *
 * <p>A target that is no class, like the padding of a sequence, stays. Not thread-safe. Cost: one
 * gradient and the search.
 */
@Plugin(
    name = "absent-class",
    summary =
        "moves an attacker's examples to the classes that it lacks, as far as the defence allows")
public final class AbsentClass implements RowAttack, TypedStateful {
  private static final float GOAL_MEMORY = 0.9f;
  private static final String GOAL = "goal";
  private static final String COUNTS = "counts";

  private final KnownModel model;
  private final int classes;
  private final GoalSearch search;
  private final RunningSum goal = new RunningSum();

  /** How often each class has come, by worker, since sampling changes which attacker is first. */
  private final Map<String, float[]> counts = new HashMap<>();

  /** Needs a classification. */
  public AbsentClass(KnownModel model, DataShape shape, @ArgGroup Steering steering) {
    checkArgument(shape.isClassification(), "needs a classification experiment, got a regression");
    this.model = model;
    this.classes = shape.classes();
    this.search = new GoalSearch(steering);
  }

  @Override
  public void forge(AdversaryView view, Row[] forged) {
    int worker = view.byzantine().first();
    Batch batch = model.batch(worker, view.honest().step());
    float[] seen = counts.computeIfAbsent(Integer.toString(worker), key -> new float[classes]);
    relabel(batch.targets(), seen);
    model.gradient(model.parameters(view.honest().space()), batch, forged[0]);
    Row sum = goal.faded(forged[0], GOAL_MEMORY);
    RowArithmetic.add(1, forged[0], sum);
    search.forge(view, sum, forged);
  }

  /** Counts the targets, and then replaces them by the rarest classes. */
  private void relabel(float[] targets, float[] seen) {
    for (float target : targets) {
      if (isClass(target)) {
        seen[(int) target]++;
      }
    }
    float least = Floats.min(seen);
    int[] rarest = IntStream.range(0, classes).filter(k -> seen[k] == least).toArray();
    for (int i = 0; i < targets.length; i++) {
      if (isClass(targets[i])) {
        int label = (int) targets[i];
        int other = rarest[label % rarest.length];
        // Balanced batches can make all classes the rarest, and the true label would do no harm
        targets[i] = other == label ? rarest[(label + 1) % rarest.length] : other;
      }
    }
  }

  private boolean isClass(float target) {
    return target >= 0 && target < classes;
  }

  @Override
  public State save() {
    State state = new State().putAll(GOAL, State.of(goal));
    counts.forEach((worker, seen) -> state.putValue(COUNTS + "/" + worker, seen.clone()));
    return state;
  }

  @Override
  public void load(State state) {
    state.under(GOAL).loadInto(goal);
    counts.clear();
    State saved = state.under(COUNTS);
    saved.names().forEach(worker -> counts.put(worker, saved.value(worker, float[].class).clone()));
  }
}
