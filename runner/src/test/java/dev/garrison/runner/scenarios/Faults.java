package dev.garrison.runner.scenarios;

import com.google.common.collect.ImmutableMap;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ChangedExperiment;
import dev.garrison.experiments.Dataset;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Supplier;

/** Plugins, named by their classes, that work until a test breaks them, and again when repaired. */
final class Faults {
  /** Where something breaks. */
  enum Place {
    RULE,
    ATTACK,
    TRAINING_EXAMPLE,
    TEST_EXAMPLE
  }

  private static volatile Place broken;
  private static volatile long fromStep;
  private static volatile Supplier<Throwable> thrown;

  private Faults() {}

  /**
   * Breaks a place.
   *
   * @param step from which on rules and attacks throw, counted from 0; examples throw at once
   * @param failure an unchecked exception or an error
   */
  static void inject(Place place, long step, Supplier<Throwable> failure) {
    fromStep = step;
    thrown = failure;
    broken = place;
  }

  static void repair() {
    broken = null;
  }

  private static void pass(Place place, long step) {
    if (broken == place && step >= fromStep) {
      Throwable failure = thrown.get();
      if (failure instanceof Error error) {
        throw error;
      }
      throw (RuntimeException) failure;
    }
  }

  /** The mean, and the sum of all means so far, which no step may count in twice. */
  @Plugin(name = "faulty-rule", summary = "average with a memory")
  public static final class Rule implements Aggregator, Stateful {
    private float[] sum = {};

    @Override
    public void aggregate(Proposals proposals, float[] out) {
      float[][] rows = proposals.rows();
      sum = sum.length == 0 ? new float[out.length] : sum.clone();
      for (int j = 0; j < out.length; j++) {
        float mean = 0;
        for (float[] row : rows) {
          mean += row[j] / rows.length;
        }
        sum[j] += mean;
        out[j] = mean + 0.01f * sum[j];
      }
      pass(Place.RULE, proposals.step());
    }

    @Override
    public Map<String, float[]> state() {
      return ImmutableMap.of("sum", sum);
    }

    @Override
    public void restore(Map<String, float[]> state) {
      sum = state.get("sum");
    }
  }

  /** Zeros. */
  @Plugin(name = "faulty-attack", summary = "zeros")
  public static final class Attack implements ColludingAttack {
    @Override
    public void forge(AdversaryView view, float[][] forged) {
      pass(Place.ATTACK, view.honest().step());
      for (float[] row : forged) {
        Arrays.fill(row, 0);
      }
    }
  }

  /** Logistic regression on data of which some may be unreadable. */
  @Plugin(name = "faulty-data", summary = "logreg")
  public static final class Data extends ChangedExperiment {
    public Data(PluginRegistry registry, Seed seed) {
      super("logreg", registry, seed);
    }

    @Override
    public Dataset train() {
      return new Examples(super.train(), Place.TRAINING_EXAMPLE);
    }

    @Override
    public Dataset test() {
      return new Examples(super.test(), Place.TEST_EXAMPLE);
    }
  }

  /** The last example is the one that breaks. */
  private record Examples(Dataset all, Place place) implements Dataset {
    @Override
    public DataShape shape() {
      return all.shape();
    }

    @Override
    public int size() {
      return all.size();
    }

    @Override
    public void read(int index, Batch batch, int slot) {
      if (index == size() - 1) {
        pass(place, Long.MAX_VALUE);
      }
      all.read(index, batch, slot);
    }

    @Override
    public float target(int index) {
      return all.target(index);
    }
  }

  /** What the data's own loaders throw. */
  static UserException unreadable() {
    return new UserException("apple/3.png: cannot be decoded");
  }
}
