package dev.garrison.aggregators;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import dev.garrison.aggregators.kernels.PairwiseDistances;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.ArgDescription;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginKind;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Hashes of what every rule and pre-aggregator found gives, with its default arguments and with
 * every choice it offers. A program too, which prints them: one JVM has one kind of kernels.
 */
final class BitsOfEveryPlugin {
  private static final int N = 15;
  private static final int F = 3;

  /** Three blocks of columns and a part of one, which is no multiple of any vector's length. */
  private static final int D = 3 * 4096 + 1027;

  private static final int STEPS = 2;

  private BitsOfEveryPlugin() {}

  /** Prints the kernels' name, then a plugin and its hash in each line. */
  public static void main(String[] arguments) {
    System.out.println(Vectors.implementation());
    hashes().forEach((plugin, hash) -> System.out.println(plugin + " " + hash));
  }

  /** In the caller's fork-join pool. */
  static SortedMap<String, String> hashes() {
    SortedMap<String, String> hashes = new TreeMap<>();
    try (PluginRegistry registry =
        PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of())) {
      for (PluginSpec spec : specs(registry, Aggregator.KIND)) {
        Aggregator rule =
            registry.create(Aggregator.KIND, spec, HostBindings.of(N, new Cohort(N, F)));
        hashes.put(spec.toString(), hash(rule));
        if (registry.describe(Aggregator.KIND, spec.name()).provided().contains(Weights.class)) {
          Weights weights = Weights.of(WeightedContract.draw(1, N, F, 1000));
          Aggregator weighted =
              registry.create(Aggregator.KIND, spec, HostBindings.of(N, new Cohort(N, F), weights));
          hashes.put(spec + " with weights", hash(weighted));
        }
      }
      for (PluginSpec spec : specs(registry, PreAggregator.KIND)) {
        PreAggregator step =
            registry.create(PreAggregator.KIND, spec, HostBindings.of(N, new Cohort(N, F)));
        hashes.put(spec.toString(), hash(step));
      }
    }
    hashes.put("nnm+trimmed-mean of many rows", ofManyRows());
    hashes.put("distances of many rows", ofManyDistances());
    hashes.put("caf of many rows", cafOfManyRows(400));
    hashes.put("caf of many short rows", cafOfManyRows(61));
    return hashes;
  }

  /** With so many rows, threads share the eigenproblem. */
  private static String cafOfManyRows(int d) {
    float[] out = new Caf(new Cohort(403, 30)).aggregate(Rows.random(1, 403, d));
    return Integer.toHexString(Arrays.hashCode(out));
  }

  /** Many rows are measured and mixed in other loops. */
  private static String ofManyRows() {
    Cohort many = new Cohort(67, 20);
    float[] out =
        new Pipeline(
                List.of(new Nnm(many)),
                new TrimmedMean(many, Weights.equal(), OptionalDouble.empty()))
            .aggregate(Rows.random(1, many.n(), D));
    return Integer.toHexString(Arrays.hashCode(out));
  }

  /** Every plugin of a kind, with its default arguments and with each choice. */
  static List<PluginSpec> specs(PluginRegistry registry, PluginKind<?> kind) {
    List<PluginSpec> specs = new ArrayList<>();
    for (PluginDescription plugin : registry.list(kind)) {
      if (plugin.provided().contains(Copies.class)
          || plugin.provided().contains(PluginRegistry.class)) {
        // A vote hands rows on, and a rule made of others has their bits
        continue;
      }
      specs.add(HostBindings.spec(plugin.name()));
      for (ArgDescription argument : plugin.arguments()) {
        String choices = "one of ";
        if (argument.type().startsWith(choices)) {
          for (String choice : argument.type().substring(choices.length()).split(", ", -1)) {
            specs.add(HostBindings.spec(plugin.name()).set(argument.name(), choice));
          }
        }
      }
    }
    return specs;
  }

  private static String hash(Aggregator rule) {
    Hasher hasher = Hashing.sha256().newHasher();
    for (int step = 0; step < STEPS; step++) {
      for (float[][] rows : inputs(step)) {
        float[] out = Rows.filled(D, Float.NaN);
        rule.aggregate(proposals(step, rows), out);
        put(out, hasher);
        if (rule instanceof SignAggregator counter) {
          SignRow elected = new SignRow(D);
          counter.vote(packed(step, rows), elected);
          put(elected, hasher);
        }
      }
    }
    return hasher.hash().toString();
  }

  private static String hash(PreAggregator step) {
    Hasher hasher = Hashing.sha256().newHasher();
    for (int number = 0; number < STEPS; number++) {
      for (float[][] rows : inputs(number)) {
        for (float[] row : step.apply(proposals(number, rows)).rows()) {
          put(row, hasher);
        }
      }
    }
    return hasher.hash().toString();
  }

  private static Proposals proposals(int step, float[][] rows) {
    return new Proposals(step, IntStream.range(0, N).toArray(), rows);
  }

  private static Proposals packed(int step, float[][] rows) {
    SignRow[] signs = new SignRow[N];
    for (int i = 0; i < N; i++) {
      signs[i] = new SignRow(D);
      signs[i].pack(rows[i], SignRow.Zeros.SILENT);
    }
    return Proposals.ofSigns(step, IntStream.range(0, N).toArray(), signs);
  }

  /** Rows like gradients; the same with one that lost a stretch, one infinite here and there. */
  private static List<float[][]> inputs(int step) {
    float[][] plain = Rows.random(31 + step, N, D);
    float[][] hostile = Rows.copy(plain);
    Arrays.fill(hostile[2], D / 3, D / 2, Float.NaN);
    for (int c = 0; c < D; c += 5) {
      hostile[9][c] = c % 2 == 0 ? Float.POSITIVE_INFINITY : Float.NEGATIVE_INFINITY;
    }
    Arrays.fill(hostile[14], Float.MAX_VALUE);
    return List.of(plain, hostile);
  }

  private static void put(float[] values, Hasher hasher) {
    for (float value : values) {
      hasher.putInt(Float.floatToRawIntBits(value));
    }
  }

  private static void put(SignRow row, Hasher hasher) {
    for (long word : row.negatives()) {
      hasher.putLong(word);
    }
    for (long word : row.silent()) {
      hasher.putLong(word);
    }
  }

  /** Every other row is far from the origin, and so relatively close to its like. */
  private static String ofManyDistances() {
    int n = 34;
    float[][] rows = Rows.random(2, n, 2048 + 600);
    for (int i = 0; i < n; i += 2) {
      rows[i][7] = 10f * i;
    }
    PairwiseDistances distances = new PairwiseDistances();
    distances.compute(rows);
    double[] all = new double[n * n];
    Arrays.setAll(all, k -> distances.squared(k / n, k % n));
    return Integer.toHexString(Arrays.hashCode(all));
  }
}
