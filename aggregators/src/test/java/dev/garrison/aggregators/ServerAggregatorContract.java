package dev.garrison.aggregators;

import dev.garrison.core.ParameterRanges;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;

/**
 * The contract of a rule that sees the server. Its constants are a toy server for rows of any
 * length: all parameters are 1, the rate is 1/8, and the loss is ‖x‖²/2.
 *
 * <p>A rule that takes ids gets {@code new WorkerIds(cohort.n())}. A rule that weighs rows by
 * differences of losses magnifies their rounding, so its test overrides {@code tolerance(n)}, for
 * example with 0.001.
 */
public abstract class ServerAggregatorContract extends AggregatorContract {
  /** The toy server's parameters and rate. */
  public static final ServerParameters SERVER =
      new ServerParameters() {
        @Override
        public void copyTo(float[] out) {
          Arrays.fill(out, 1);
        }

        @Override
        public float rate() {
          return 0.125f;
        }
      };

  /**
   * The toy server's loss and gradient. As with a real model, huge parameters give an infinite
   * loss.
   */
  public static final TrustedGradient TRUSTED =
      new TrustedGradient() {
        @Override
        public void compute(long step, float[] out) {
          SERVER.copyTo(out);
        }

        @Override
        public float gradient(float[] at, float[] out) {
          System.arraycopy(at, 0, out, 0, out.length);
          double squares = 0;
          for (float value : at) {
            squares += (double) value * value;
          }
          return (float) (squares / 2);
        }
      };

  /**
   * A dense layer with one output, whose bias is the last coordinate. A single coordinate has only
   * the bias.
   */
  public static final ParameterRanges RANGES =
      ParameterRanges.ofLayout(d -> {
        var kernel = new ParameterRanges.Tensor("dense/kernel", List.of(d - 1, 1), 0, d - 1);
        var bias = new ParameterRanges.Tensor("dense/bias", List.of(1), d - 1, d);
        return d == 1 ? List.of(bias) : List.of(kernel, bias);
      });

  /** Tests a rule without pinning the bits of its results. */
  protected ServerAggregatorContract(
      String name, String requirement, Function<Cohort, Aggregator> rule) {
    super(name, requirement, rule);
  }

  /** Takes the arguments of {@link AggregatorContract}. */
  protected ServerAggregatorContract(
      String name, String requirement, Function<Cohort, Aggregator> rule, int golden) {
    super(name, requirement, rule, golden);
  }

  /**
   * Returns the loss at x − rate · row in double precision, for oracles. A row of zeros gives the
   * current loss.
   */
  protected static double lossAfter(double[] row) {
    return Arrays.stream(row).map(value -> 1 - SERVER.rate() * value).map(x -> x * x / 2).sum();
  }

  /** The server stays where it is when the rows are shifted or scaled. */
  @Override
  protected boolean isEquivariant() {
    return false;
  }
}
