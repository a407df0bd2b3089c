package dev.garrison.benchmarks;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.kernels.Vectors;
import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** One step of each rule, with all cores, on vectorized and on scalar kernels. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MILLISECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
@State(Scope.Benchmark)
public class AggregatorBenchmark {
  /** Name and arguments. */
  @Param({
    "average",
    "average-nan",
    "median",
    "trimmed-mean",
    "mean-around-median",
    "krum",
    "multi-krum",
    "bulyan",
    "bulyan,variant:multi-krum"
  })
  public String rule;

  /** Workers. */
  @Param("20")
  public int n;

  /** Byzantine ones. */
  @Param("4")
  public int f;

  /** Parameters of the model. */
  @Param({"79510", "431080", "1000000"})
  public int d;

  private Aggregator aggregator;
  private Proposals proposals;
  private float[] out;

  /** Builds the rule by its name; checks that every output is in the range of its inputs. */
  @Setup
  public void setUp() {
    float[][] rows = Rows.random(n, d);
    proposals = Proposals.of(rows);
    out = new float[d];
    aggregator = Rules.of(rule, n, f);
    aggregator.aggregate(proposals, out);
    for (int c = 0; c < d; c++) {
      float least = Float.POSITIVE_INFINITY;
      float most = Float.NEGATIVE_INFINITY;
      for (float[] row : rows) {
        least = Math.min(least, row[c]);
        most = Math.max(most, row[c]);
      }
      if (!(out[c] >= least && out[c] <= most)) {
        throw new IllegalStateException(rule + ": column " + c + " is " + out[c]);
      }
    }
  }

  /** With the kernels a run normally has. */
  @Benchmark
  @Fork(value = 1, jvmArgsAppend = "--add-modules=jdk.incubator.vector")
  public float[] vector() {
    Rows.checkKernel(Vectors.implementation(), "vector");
    aggregator.aggregate(proposals, out);
    return out;
  }

  /** Without the vector module. */
  @Benchmark
  @Fork(1)
  public float[] scalar() {
    Rows.checkKernel(Vectors.implementation(), "scalar");
    aggregator.aggregate(proposals, out);
    return out;
  }
}
