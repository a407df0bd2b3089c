package dev.garrison.experiments.shards;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.math.Quantiles;
import dev.garrison.core.text.Escape;
import dev.garrison.data.drift.NumberDrift;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Compares shards with the schema, and workers with the median worker, by the manifest. */
final class Skew {
  /** A worker stands out if its share of a class or a category differs by this much. */
  private static final double SHARE = 0.2;

  /** The same for the mean of a number, in the schema's deviations. */
  private static final double DEVIATIONS = 0.5;

  /** The standard errors that chance may explain. */
  private static final int ERRORS = 3;

  private static final int MOST_NAMED = 5;

  private record Difference(double excess, int worker, String subject) {}

  private Skew() {}

  /** A line for each column in which shards are far off the schema. */
  static List<String> misfits(Manifest manifest) {
    List<MeanInput> inputs = MeanInput.of(manifest.schema());
    Map<String, List<Shard>> byColumn = new LinkedHashMap<>();
    for (Shard shard : manifest.shards()) {
      farColumn(shard, inputs)
          .ifPresent(
              column -> byColumn.computeIfAbsent(column, first -> new ArrayList<>()).add(shard));
    }
    List<String> lines = new ArrayList<>();
    byColumn.forEach((column, far) ->
        lines.add(
            "column %s is far off the schema's scale in %d of the %d files (%s); %s"
                .formatted(
                    Escape.excerpt(column),
                    far.size(),
                    manifest.size(),
                    names(manifest, far),
                    2 * far.size() > manifest.size()
                        ? "start a new run with a schema that is made from these shards"
                        : "correct or remove them, and write a new manifest")));
    return lines;
  }

  private static Optional<String> farColumn(Shard shard, List<MeanInput> inputs) {
    return IntStream.range(0, inputs.size())
        .filter(k -> inputs.get(k).isScaled() && Math.abs(shard.mean(k)) > NumberDrift.FAR)
        .mapToObj(k -> inputs.get(k).column())
        .findFirst();
  }

  /** The largest difference among the workers that have no {@linkplain #misfits misfit}. */
  static Optional<String> of(Manifest manifest, Map<Integer, List<Shard>> all) {
    List<MeanInput> inputs = MeanInput.of(manifest.schema());
    Map<Integer, List<Shard>> workers =
        ImmutableMap.copyOf(
            Maps.filterValues(
                all, own -> own.stream().allMatch(shard -> farColumn(shard, inputs).isEmpty())));
    if (workers.isEmpty()) {
      return Optional.empty();
    }
    int classes = manifest.schema().shape().classes();
    double[] shares = medians(workers.values(), classes, Skew::share);
    double[] means = medians(workers.values(), inputs.size(), Skew::mean);
    double usualRows = medians(workers.values(), 1, (own, k) -> rows(own))[0];
    List<Difference> found = new ArrayList<>();
    workers.forEach((worker, own) -> {
      double error = 1 / Math.sqrt(Math.min(usualRows, rows(own)));
      double distance =
          IntStream.range(0, classes).mapToDouble(k -> Math.abs(share(own, k) - shares[k])).sum()
              / 2;
      found.add(
          new Difference(
              (distance - error * (ERRORS + Math.sqrt(classes)) / 2) / SHARE,
              worker,
              "the shares of its classes"));
      for (int k = 0; k < inputs.size(); k++) {
        MeanInput input = inputs.get(k);
        double off = Math.abs(mean(own, k) - means[k]);
        if (input.isScaled() || input.category().isPresent()) {
          found.add(
              new Difference(
                  input.isScaled()
                      ? (off - ERRORS * error) / DEVIATIONS
                      : (off - ERRORS * error / 2) / SHARE,
                  worker,
                  "column " + Escape.excerpt(input.column())));
        }
      }
    });
    return found.stream()
        .filter(one -> one.excess() > 1)
        .max(Comparator.comparingDouble(Difference::excess))
        .map(one ->
            "worker %d (%s) differs from the others in %s"
                .formatted(
                    one.worker(), names(manifest, workers.get(one.worker())), one.subject()));
  }

  static String names(Manifest manifest, List<Shard> shards) {
    return shards.stream()
        .limit(MOST_NAMED)
        .map(manifest::name)
        .collect(Collectors.joining(", ", "", shards.size() > MOST_NAMED ? ", ..." : ""));
  }

  private static double[] medians(
      Collection<List<Shard>> workers, int length, BiFunction<List<Shard>, Integer, Double> value) {
    return IntStream.range(0, length)
        .mapToDouble(k ->
            Quantiles.median().compute(workers.stream().map(own -> value.apply(own, k)).toList()))
        .toArray();
  }

  private static double rows(List<Shard> shards) {
    return shards.stream().mapToInt(Shard::rows).sum();
  }

  private static double share(List<Shard> shards, int k) {
    return shards.stream().mapToInt(shard -> shard.classes().get(k)).sum() / rows(shards);
  }

  private static double mean(List<Shard> shards, int k) {
    return shards.stream().mapToDouble(shard -> shard.rows() * shard.mean(k)).sum() / rows(shards);
  }
}
