package dev.garrison.experiments.internal.shards;

import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compares workers by what the manifest says about their shards. */
final class Skew {
  /** A worker stands out if its share of a class or a category differs from all by this much. */
  private static final double SHARE = 0.2;

  /** The same for the mean of a number, in the schema's deviations. */
  private static final double DEVIATIONS = 0.5;

  /** The standard errors that chance may explain. */
  private static final int ERRORS = 3;

  /** What a mean is of, and how far it may be off. */
  private record Feature(String name, double limit, double deviation) {}

  private record Difference(double excess, String text) {}

  private Skew() {}

  static Optional<String> of(Schema schema, Map<Integer, List<Shard>> byWorker) {
    List<Shard> all = byWorker.values().stream().flatMap(List::stream).toList();
    double[] shares = shares(all);
    double[] means = means(all);
    List<Feature> features = features(schema, means.length);
    List<Difference> found = new ArrayList<>();
    byWorker.forEach(
        (worker, own) -> {
          double error = 1 / Math.sqrt(rows(own));
          double[] ownShares = shares(own);
          double distance =
              IntStream.range(0, shares.length)
                      .mapToDouble(k -> Math.abs(ownShares[k] - shares[k]))
                      .sum()
                  / 2;
          found.add(
              new Difference(
                  (distance - error * (ERRORS + Math.sqrt(shares.length)) / 2) / SHARE,
                  "worker %d differs from the others in the shares of its classes"
                      .formatted(worker)));
          double[] ownMeans = means(own);
          for (int k = 0; k < features.size(); k++) {
            Feature feature = features.get(k);
            found.add(
                new Difference(
                    (Math.abs(ownMeans[k] - means[k]) - ERRORS * error * feature.deviation())
                        / feature.limit(),
                    "worker %d differs from the others in column %s"
                        .formatted(worker, Escape.excerpt(feature.name()))));
          }
        });
    return found.stream()
        .filter(one -> one.excess() > 1)
        .max(Comparator.comparingDouble(Difference::excess))
        .map(Difference::text);
  }

  private static List<Feature> features(Schema schema, int means) {
    List<Feature> features = new ArrayList<>();
    if (schema.inputs() instanceof TableInputs table && means > 0) {
      table.columns().stream()
          .flatMap(
              column ->
                  Collections.nCopies(
                      column.width(),
                      column instanceof Column.Numeric numeric
                          ? number(column.name(), numeric.scaling())
                          : new Feature(column.name(), SHARE, 0.5))
                      .stream())
          .limit(means - 1L)
          .forEachOrdered(features::add);
      if (schema.label() instanceof Label.Value value) {
        features.add(number(value.name(), value.scaling()));
      }
    }
    return features;
  }

  /** Without a scaling, nothing says how far is far. */
  private static Feature number(String name, Scaling scaling) {
    return new Feature(
        name, scaling.equals(Scaling.NONE) ? Double.POSITIVE_INFINITY : DEVIATIONS, 1);
  }

  private static double rows(List<Shard> shards) {
    return shards.stream().mapToInt(Shard::rows).sum();
  }

  private static double[] shares(List<Shard> shards) {
    double rows = rows(shards);
    return IntStream.range(0, shards.get(0).classes().size())
        .mapToDouble(k -> shards.stream().mapToInt(shard -> shard.classes().get(k)).sum() / rows)
        .toArray();
  }

  private static double[] means(List<Shard> shards) {
    double rows = rows(shards);
    return IntStream.range(
            0, shards.stream().mapToInt(shard -> shard.means().size()).min().orElseThrow())
        .mapToDouble(
            k ->
                shards.stream().mapToDouble(shard -> shard.rows() * shard.means().get(k)).sum()
                    / rows)
        .toArray();
  }
}
