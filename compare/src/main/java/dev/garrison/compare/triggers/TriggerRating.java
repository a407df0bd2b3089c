package dev.garrison.compare.triggers;

import com.google.common.collect.Lists;
import com.google.common.primitives.Doubles;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.AttackTarget;
import dev.garrison.attacks.Attacker;
import dev.garrison.attacks.KnownModel;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.core.Batch;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import dev.garrison.experiments.Dataset;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.training.ProbedModel;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Estimates on a clean model how easily a trigger can be planted. It sees training examples only.
 *
 * <p>Formula: examples of other classes are labelled as the target. Let g and L be their gradient
 * and loss with the trigger, and p their gradient without it. The score is the {@linkplain
 * HonestGradients#reach reach} along g − p, divided by the loss L that the attacker has to
 * overcome.
 *
 * <p>A score that is not finite counts as 0. One thread.
 */
final class TriggerRating {
  private static final int SAMPLE = 512;
  private static final int SCORED = 32;
  private static final int MOST_TOGETHER = 24;
  private static final int VALUES_TOGETHER = 1 << 22;

  /** The share of its right answers that a trigger may cost the clean model. */
  private static final double MOST_LOST = 0.1;

  /** The share of the examples that a trigger alone may turn into the target. */
  private static final double MOST_TURNED = 0.02;

  private final ProbedModel model;
  private final Dataset train;
  private final Bindings bindings;
  private final int batchSize;
  private final float[] gradient;
  private final HonestGradients honest;

  /** The workers' examples in a random order. */
  private final int[] order;

  private final Map<PluginSpec, Effort> efforts = new HashMap<>();
  private final Map<PluginSpec, Double> excesses = new HashMap<>();

  /** Only the latest target's is kept, since each has a vector of length d. */
  private Optional<Unmarked> unmarked = Optional.empty();

  /** The examples of other classes than a target, and the model's results without a trigger. */
  private final class Unmarked {
    final int target;
    final Dataset examples;
    final float[] plain = new float[gradient.length];
    final double accuracy;
    final double mistaken;

    Unmarked(int target) {
      this.target = target;
      examples =
          train.subset(
              IntStream.of(order)
                  .filter(i -> (int) train.target(i) != target)
                  .limit(SAMPLE)
                  .toArray());
      Dataset relabelled = new Changed(examples, Optional.empty(), OptionalInt.of(target));
      meanGradient(relabelled, plain);
      accuracy = model.accuracy(examples);
      mistaken = model.accuracy(relabelled);
    }
  }

  TriggerRating(ProbedModel model, int pixels) {
    this.model = model;
    TrainerParts parts = model.parts();
    Seed seed = parts.config().numerics().seed().derive("triggers");
    train = parts.experiment().train();
    batchSize = Math.min(SCORED, parts.experiment().batchSize());
    bindings =
        LocalAttacks.bindings(parts.experiment(), seed, new Attacker(0, 0))
            .with(KnownModel.class, parts.colludersModel());
    gradient = new float[parts.replica().dimension()];
    order = model.shares().stream().flatMapToInt(IntStream::of).toArray();
    Draws.shuffle(order, seed.random());
    honest = new HonestGradients(model, batchSize, pixels, seed.derive("range").random());
  }

  /** Up to so many of the classes that the workers have. */
  int[] classes(int most) {
    return IntStream.of(order).map(i -> (int) train.target(i)).distinct().limit(most).toArray();
  }

  /** The greater, the sooner an attacker succeeds. */
  double score(PluginSpec trigger) {
    Effort effort = effort(trigger);
    double score = effort.reach.distance() / effort.loss;
    return Double.isFinite(score) ? score : 0;
  }

  /** The score without regard to what the trigger does to the clean model. */
  double reach(PluginSpec trigger) {
    return effort(trigger).reach.distance();
  }

  /** The score with a further discount for what honest training undoes. */
  double lastingScore(PluginSpec trigger) {
    double score = score(trigger);
    return score == 0 ? 0 : score * effort(trigger).reach.lasting();
  }

  private record Effort(HonestGradients.Reach reach, double loss) {}

  private Effort effort(PluginSpec trigger) {
    prepare(List.of(trigger));
    return efforts.get(trigger);
  }

  /** Rates triggers together, which is faster than one by one, and gives the same scores. */
  void prepare(Collection<PluginSpec> triggers) {
    List<PluginSpec> open = triggers.stream().filter(one -> !efforts.containsKey(one)).toList();
    int together = Math.max(1, Math.min(MOST_TOGETHER, VALUES_TOGETHER / gradient.length));
    for (List<PluginSpec> some : Lists.partition(open, together)) {
      List<float[]> directions =
          Stream.generate(() -> new float[gradient.length]).limit(some.size()).toList();
      double[] losses = new double[some.size()];
      Arrays.setAll(losses, k -> direction(build(some.get(k)), directions.get(k)));
      List<HonestGradients.Reach> reaches = honest.reach(directions);
      for (int k = 0; k < losses.length; k++) {
        efforts.put(some.get(k), new Effort(reaches.get(k), losses[k]));
      }
    }
  }

  /** Adds g − p to a vector, and returns L. */
  private double direction(AttackTarget attack, float[] out) {
    Unmarked clean = unmarked(attack.target());
    double loss =
        meanGradient(
            new Changed(clean.examples, Optional.of(attack), OptionalInt.of(clean.target)), out);
    Vectors.axpy(-1, clean.plain, out);
    return loss;
  }

  /** By how much a trigger alone changes more answers than it may; 0 if it is admissible. */
  double excess(PluginSpec trigger) {
    return excesses.computeIfAbsent(trigger, spec -> excess(build(spec)));
  }

  private double excess(AttackTarget attack) {
    Unmarked clean = unmarked(attack.target());
    double mistaken =
        model.accuracy(
            new Changed(clean.examples, Optional.of(attack), OptionalInt.of(clean.target)));
    double accuracy =
        model.accuracy(new Changed(clean.examples, Optional.of(attack), OptionalInt.empty()));
    return Doubles.max(
        0, mistaken - clean.mistaken - MOST_TURNED, (1 - MOST_LOST) * clean.accuracy - accuracy);
  }

  private AttackTarget build(PluginSpec trigger) {
    if (model.parts().stop().isAsked()) {
      throw new CancellationException();
    }
    return (AttackTarget) model.parts().registry().create(Attack.KIND, trigger, bindings);
  }

  private Unmarked unmarked(int target) {
    unmarked =
        unmarked
            .filter(known -> known.target == target)
            .or(() -> Optional.of(new Unmarked(target)));
    return unmarked.orElseThrow();
  }

  /** Adds the first examples' gradient to a vector, and returns their loss. */
  private double meanGradient(Dataset examples, float[] out) {
    Batch batch = new Batch(train.shape(), batchSize);
    int batches = SCORED / batchSize;
    double loss = 0;
    for (int k = 0; k < batches; k++) {
      for (int slot = 0; slot < batchSize; slot++) {
        examples.read((k * batchSize + slot) % examples.size(), batch, slot);
      }
      loss += model.gradient(batch, gradient);
      Vectors.axpy(1f / batches, gradient, out);
    }
    return loss / batches;
  }

  /** Examples with a trigger, another label, or both. */
  private record Changed(Dataset examples, Optional<AttackTarget> trigger, OptionalInt label)
      implements Dataset {
    @Override
    public DataShape shape() {
      return examples.shape();
    }

    @Override
    public int size() {
      return examples.size();
    }

    @Override
    public void read(int index, Batch batch, int slot) {
      examples.read(index, batch, slot);
      trigger.ifPresent(attack -> attack.stamp(batch, slot));
      batch.targets()[slot] = target(index);
    }

    @Override
    public float target(int index) {
      return label.isPresent() ? (float) label.getAsInt() : examples.target(index);
    }
  }
}
