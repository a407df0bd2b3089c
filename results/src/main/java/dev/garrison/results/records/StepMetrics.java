package dev.garrison.results.records;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Optional;

/**
 * The metrics of one training step: one row of {@code metrics.csv}.
 *
 * @param step number of the step, counted from 1
 * @param wallTime seconds since 1970 when the step ended
 * @param meanHonestLoss mean loss of the workers not known to be faulty, trimmed by the f that are
 *     left at either end
 * @param learningRate the learning rate of the update
 * @param gradientNorm Euclidean norm of the aggregated gradient; NaN if the step was skipped
 * @param computeMs milliseconds until the proposals had arrived, including a cluster's transfers
 * @param attackMs milliseconds for the colluding attack
 * @param defenceRuns how many times a colluding attack ran the defence to test its rows
 * @param aggregateMs milliseconds for the pre-aggregators and the rule
 * @param applyMs milliseconds for the update
 * @param proposals number of proposals received, forged ones included
 * @param excluded ids of workers whose proposals arrived, but the rule ignored them entirely
 * @param missing ids of workers whose proposals had not arrived when the step ended
 * @param late ids of workers from which, since the previous step, a proposal arrived after its step
 *     had ended
 * @param malformed ids of workers from which, since the previous step, a message arrived that
 *     violates the protocol
 * @param skipped whether there was no update because too few proposals came
 * @param bytesOut bytes sent to the workers since the previous step; 0 in one process
 * @param bytesIn bytes received from them
 * @param checksum see {@link ChecksumChain}; empty for steps from before there was one
 */
public record StepMetrics(
    long step,
    double wallTime,
    double meanHonestLoss,
    float learningRate,
    double gradientNorm,
    double computeMs,
    double attackMs,
    long defenceRuns,
    double aggregateMs,
    double applyMs,
    int proposals,
    ImmutableList<Integer> excluded,
    ImmutableList<Integer> missing,
    ImmutableList<Integer> late,
    ImmutableList<Integer> malformed,
    boolean skipped,
    long bytesOut,
    long bytesIn,
    String checksum) {

  /** The columns' names. */
  static final String HEADER =
      "step,wall_time_s,mean_honest_loss,learning_rate,gradient_norm,compute_ms,attack_ms,"
          + "defence_runs,aggregate_ms,apply_ms,proposals,excluded,missing,late,malformed,skipped,"
          + "bytes_out,bytes_in,checksum";

  private static final int COLUMNS = 19;
  private static final Splitter COMMAS = Splitter.on(',');
  private static final Splitter SPACES = Splitter.on(' ').omitEmptyStrings();
  private static final Joiner COMMA = Joiner.on(',');
  private static final Joiner SPACED = Joiner.on(' ');

  /**
   * Whether the model has diverged. A missing loss alone does not show this: a step without any
   * answer is skipped and has no loss either.
   */
  boolean isDiverged() {
    return skipped
        ? Double.isInfinite(meanHonestLoss)
        : !Double.isFinite(meanHonestLoss) || !Double.isFinite(gradientNorm);
  }

  /** The row without its line break. */
  String toRow() {
    return COMMA.join(
        step,
        LineFiles.thousandths(wallTime),
        meanHonestLoss,
        learningRate,
        gradientNorm,
        LineFiles.thousandths(computeMs),
        LineFiles.thousandths(attackMs),
        defenceRuns,
        LineFiles.thousandths(aggregateMs),
        LineFiles.thousandths(applyMs),
        proposals,
        SPACED.join(excluded),
        SPACED.join(missing),
        SPACED.join(late),
        SPACED.join(malformed),
        skipped ? 1 : 0,
        bytesOut,
        bytesIn,
        checksum);
  }

  /** Parses a row; empty if it has another format. */
  static Optional<StepMetrics> parse(String row) {
    List<String> fields = COMMAS.splitToList(row);
    if (fields.size() != COLUMNS && fields.size() != COLUMNS - 1) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new StepMetrics(
              Long.parseLong(fields.get(0)),
              Double.parseDouble(fields.get(1)),
              Double.parseDouble(fields.get(2)),
              Float.parseFloat(fields.get(3)),
              Double.parseDouble(fields.get(4)),
              Double.parseDouble(fields.get(5)),
              Double.parseDouble(fields.get(6)),
              Long.parseLong(fields.get(7)),
              Double.parseDouble(fields.get(8)),
              Double.parseDouble(fields.get(9)),
              Integer.parseInt(fields.get(10)),
              ids(fields.get(11)),
              ids(fields.get(12)),
              ids(fields.get(13)),
              ids(fields.get(14)),
              Integer.parseInt(fields.get(15)) != 0,
              Long.parseLong(fields.get(16)),
              Long.parseLong(fields.get(17)),
              Iterables.get(fields, 18, "")));
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static ImmutableList<Integer> ids(String field) {
    return SPACES
        .splitToStream(field)
        .map(Integer::valueOf)
        .collect(ImmutableList.toImmutableList());
  }
}
