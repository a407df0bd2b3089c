package dev.garrison.tools.internal.triggers;

import com.google.common.primitives.Doubles;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.AttackTarget;
import dev.garrison.attacks.Attacker;
import dev.garrison.attacks.KnownModel;
import dev.garrison.cluster.internal.attack.LocalAttacks;
import dev.garrison.core.Batch;
import dev.garrison.core.Bindings;
import dev.garrison.core.DataShape;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.internal.Draws;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.training.ProbedModel;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Estimates on a clean model how easily a trigger can be planted. It sees training examples only.
 *
 * <p>Formula: examples of other classes are labelled as the target. Let g and L be their gradient
 * and loss with the trigger, p their gradient without it, and r the range of the workers' gradients
 * in each coordinate. An attacker who stays within r lowers L at a speed of about Σ |g − p| r. The
 * score is that speed divided by L.
 *
 * <p>A score that is not finite counts as 0. One thread.
 */
final class TriggerRating {
  private static final int SAMPLE = 512;
  private static final int SCORED = 32;
  private static final int RANGE_WORKERS = 16;
  private static final int RANGE_ROUNDS = 8;

  /** The share of its right answers that a trigger may cost the clean model. */
  private static final double MOST_LOST = 0.1;

  /** The share of the examples that a trigger alone may turn into the target. */
  private static final double MOST_TURNED = 0.02;

  private final ProbedModel model;
  private final Dataset train;
  private final Bindings bindings;
  private final int batchSize;
  private final float[] gradient;
  private final float[] range;

  /** The workers' examples in a random order. */
  private final int[] order;

  private final Map<PluginSpec, Double> scores = new HashMap<>();
  private final Map<PluginSpec, Double> excesses = new HashMap<>();

  /** Only the latest target's is kept, since each has a vector of length d. */
  private Optional<Unmarked> unmarked = Optional.empty();

  /** The examples of other classes than a target, and the model's results without a trigger. */
  private final class Unmarked {
    final int target;
    final Dataset examples;
    final float[] plain = new float[range.length];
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

  TriggerRating(ProbedModel model) {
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
    range = honestRange(seed.derive("range").random());
  }

  /** Up to so many of the classes that the workers have. */
  int[] classes(int most) {
    return IntStream.of(order).map(i -> (int) train.target(i)).distinct().limit(most).toArray();
  }

  private float[] honestRange(RandomGenerator random) {
    List<int[]> shares = model.shares();
    int workers = Ints.constrainToRange(shares.size(), 2, RANGE_WORKERS);
    float[] sum = new float[gradient.length];
    float[] low = new float[sum.length];
    float[] high = new float[sum.length];
    Batch batch = new Batch(train.shape(), batchSize);
    for (int round = 0; round < RANGE_ROUNDS; round++) {
      Arrays.fill(low, Float.POSITIVE_INFINITY);
      Arrays.fill(high, Float.NEGATIVE_INFINITY);
      for (int k = 0; k < workers; k++) {
        int[] share = shares.get((round * workers + k) % shares.size());
        for (int slot = 0; slot < batchSize; slot++) {
          train.read(share[random.nextInt(share.length)], batch, slot);
        }
        model.gradient(batch, gradient);
        for (int c = 0; c < sum.length; c++) {
          low[c] = Math.min(low[c], gradient[c]);
          high[c] = Math.max(high[c], gradient[c]);
        }
      }
      for (int c = 0; c < sum.length; c++) {
        sum[c] += high[c] - low[c];
      }
    }
    return sum;
  }

  /** The greater, the sooner an attacker succeeds. */
  double score(PluginSpec trigger) {
    return scores.computeIfAbsent(trigger, spec -> score(build(spec)));
  }

  private double score(AttackTarget attack) {
    Unmarked clean = unmarked(attack.target());
    float[] marked = new float[range.length];
    double loss =
        meanGradient(
            new Changed(clean.examples, Optional.of(attack), OptionalInt.of(clean.target)), marked);
    double speed = 0;
    for (int c = 0; c < range.length; c++) {
      speed += Math.abs(marked[c] - clean.plain[c]) * range[c];
    }
    return Double.isFinite(speed / loss) ? speed / loss : 0;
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
