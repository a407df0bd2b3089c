package dev.garrison.benchmarks;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RowsNeeded;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.asynchronous.Kardam;
import dev.garrison.aggregators.kernels.ColumnBlocks;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.aggregators.kernels.Vectors;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.aggregators.redundancy.Groups;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Times calls in this process: warm-up, then the median of many. One thread calls. */
final class RuleTimer {
  /** Workers that compute the same batch, for the vote. */
  private static final int GROUP = 3;

  private static final double SECONDS = 1.5;
  private static final int MOST = 200;
  private static final int LEAST = 5;

  /** The pipelines that are timed unless others are named. */
  private static final ImmutableList<String> PIPELINES =
      ImmutableList.of("nnm+median", "nnm+trimmed-mean");

  private final PluginRegistry registry;
  private final Optional<List<String>> only;

  /**
   * @param only names to time; empty for all
   */
  RuleTimer(PluginRegistry registry, Optional<List<String>> only) {
    this.registry = registry;
    this.only = only;
    for (String name : only.orElse(List.of())) {
      if (name.contains("+")) {
        List<String> parts = Splitter.on('+').splitToList(name);
        parts
            .subList(0, parts.size() - 1)
            .forEach(part -> registry.describe(PreAggregator.KIND, part));
        registry.describe(Aggregator.KIND, Iterables.getLast(parts));
      } else if (!registry.knows(PreAggregator.KIND, name)) {
        registry.describe(Aggregator.KIND, name);
      }
    }
  }

  /** Milliseconds to read all rows once, with all threads. */
  double floor(float[][] rows) {
    return times(() ->
        ColumnBlocks.forEach(
            rows[0].length,
            (from, to, block) -> {
              for (float[] row : rows) {
                if (!Vectors.allFinite(row, from, to)) {
                  throw new IllegalStateException("random rows are finite");
                }
              }
            }))[1];
  }

  /**
   * Times everything there is.
   *
   * @param each called with each result
   * @param refused called with why a rule does not take this n and f
   */
  void time(float[][] rows, int f, double floor, Consumer<Timing> each, Consumer<String> refused) {
    forEach(
        rows,
        f,
        (name, call) ->
            each.accept(
                timing(name, new Cohort(rows.length, f), rows[0].length, floor, times(call))),
        refused);
  }

  /** Builds everything that is wanted, and hands over its name and one call of it. */
  void forEach(float[][] rows, int f, BiConsumer<String, Runnable> each, Consumer<String> refused) {
    Cohort cohort = new Cohort(rows.length, f);
    float[] out = new float[rows[0].length];
    float[] mean = new float[out.length];
    RowMeans.mean(rows, mean);
    ConstantServer server = new ConstantServer(mean);
    RuleContext context =
        RuleContext.of(registry, cohort, new Seed(1))
            .with(RowsNeeded.class, () -> 1)
            .withParameters(server)
            .withTrustedWorkers(0)
            // Every row points somewhat the way of the mean, so none is left out
            .withTrustedGradient(server);
    for (PluginDescription rule : registry.list(Aggregator.KIND)) {
      if (isWanted(rule)) {
        try {
          Aggregator aggregator = context.rule(spec(rule, f));
          each.accept(rule.name(), () -> aggregator.aggregate(Proposals.of(rows), out));
        } catch (UserException e) {
          // The message may be that of a rule inside this one
          String name = rule.name() + ": ";
          refused.accept((e.getMessage().startsWith(name) ? "" : name) + e.getMessage());
        }
      }
    }
    for (PluginDescription rule : registry.list(PreAggregator.KIND)) {
      boolean votes = rule.provided().contains(Copies.class);
      // Kardam follows a training; the same rows again and again tell nothing
      if (isWanted(rule) && rule.type() != Kardam.class && (!votes || rows.length % GROUP == 0)) {
        float[][] given = votes ? inGroups(rows) : rows;
        RuleContext own =
            votes ? context.with(Copies.class, new Groups(GROUP).copies(rows.length)) : context;
        PreAggregator step = own.preAggregators(List.of(PluginSpec.of(rule.name()))).get(0);
        each.accept(rule.name() + " (pre)", () -> step.apply(Proposals.of(given)));
      }
    }
    for (String name : pipelines()) {
      try {
        Aggregator pipeline = Rules.of(name.replace('+', ' '), rows.length, f);
        each.accept(name, () -> pipeline.aggregate(Proposals.of(rows), out));
      } catch (UserException e) {
        refused.accept(e.getMessage());
      }
    }
  }

  /** The robust learning rate has no default threshold; its value does not affect the time. */
  private static PluginSpec spec(PluginDescription rule, int f) {
    boolean needsThreshold = rule.name().equals("robust-learning-rate");
    return PluginSpec.parse(rule.name() + (needsThreshold ? ",theta:" + (f + 1) : ""));
  }

  private List<String> pipelines() {
    return only.orElse(PIPELINES).stream().filter(name -> name.contains("+")).toList();
  }

  /** Equal rows in each group, as honest workers send them. */
  private static float[][] inGroups(float[][] rows) {
    return IntStream.range(0, rows.length)
        .mapToObj(i -> rows[i / GROUP * GROUP].clone())
        .toArray(float[][]::new);
  }

  private boolean isWanted(PluginDescription rule) {
    return only.map(names -> names.contains(rule.name())).orElse(true);
  }

  private static Timing timing(String name, Cohort cohort, int d, double floor, double[] times) {
    return new Timing(name, cohort.n(), cohort.f(), d, times[1], times[0], times[2], floor);
  }

  /** Least, median and greatest milliseconds of a call. */
  static double[] times(Runnable call) {
    WarmUp.of(call);
    double[] times = new double[MOST];
    int count = 0;
    long start = System.nanoTime();
    while (count < MOST && (count < LEAST || System.nanoTime() - start < SECONDS * 1e9)) {
      long before = System.nanoTime();
      call.run();
      times[count++] = (System.nanoTime() - before) / 1e6;
    }
    double[] sorted = Arrays.copyOf(times, count);
    Arrays.sort(sorted);
    return new double[] {sorted[0], sorted[count / 2], sorted[count - 1]};
  }

  /** The usual time for one size. */
  double seconds() {
    return (WarmUp.SECONDS + SECONDS)
        * (1
            + pipelines().size()
            + registry.kinds().stream()
                .flatMap(kind -> registry.list(kind).stream())
                .filter(this::isWanted)
                .count());
  }
}
