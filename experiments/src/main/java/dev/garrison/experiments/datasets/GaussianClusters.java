package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.data.statistics.Draws;
import java.util.SplittableRandom;

/**
 * Made-up classes: examples lie around the centres of clusters, and a class has several clusters.
 * So a linear model does not tell the classes apart, and a small net does for the most part. 12,000
 * examples train, 3,000 test; the clusters take turns. The same bits for the same seed on every
 * machine.
 *
 * @param clusters their number; cluster c has class c modulo the number of classes
 * @param features values of an example
 * @param classes at least 2, at most the number of clusters
 * @param spread standard deviation of the centres' coordinates; that of an example around its
 *     centre is 1
 */
public record GaussianClusters(int clusters, int features, int classes, double spread) {
  private static final int TRAIN = 12_000;
  private static final int TEST = 3_000;

  /** Checks the ranges. */
  public GaussianClusters {
    if (classes > clusters) {
      throw new IllegalArgumentException(
          "clusters: expected at least as many as classes, %d, got %d"
              .formatted(classes, clusters));
    }
  }

  /** Draws the examples. */
  public Split split(Seed seed) {
    SplittableRandom random = seed.derive("centres").random();
    double[][] centres = new double[clusters][features];
    for (double[] centre : centres) {
      for (int j = 0; j < features; j++) {
        centre[j] = spread * Draws.normal(random);
      }
    }
    return new Split(
        examples(centres, TRAIN, seed.derive("train")),
        examples(centres, TEST, seed.derive("test")));
  }

  private TableDataset examples(double[][] centres, int count, Seed seed) {
    SplittableRandom random = seed.random();
    float[] inputs = new float[count * features];
    float[] targets = new float[count];
    for (int i = 0; i < count; i++) {
      double[] centre = centres[i % clusters];
      targets[i] = i % clusters % classes;
      for (int j = 0; j < features; j++) {
        inputs[i * features + j] = (float) (centre[j] + Draws.normal(random));
      }
    }
    return new TableDataset(new DataShape(ImmutableList.of(features), classes), inputs, targets);
  }
}
