package dev.garrison.runner.trainers.server;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.SignRow;
import dev.garrison.aggregators.space.Row;
import dev.garrison.cluster.StepResults;
import dev.garrison.cluster.WorkerResult;
import dev.garrison.cluster.codec.Payload;
import dev.garrison.runner.trainers.parts.StepBuffers;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** All proposals of one step and their aggregate. Closing it returns the rows to their buffers. */
final class Step implements AutoCloseable {
  private static final Comparator<WorkerResult> BY_WORKER =
      (a, b) -> Integer.compare(a.worker(), b.worker());

  private final long number;
  private final StepResults round;
  private final ImmutableList<WorkerResult> honest;
  private final ImmutableList<WorkerResult> forged;
  private final StepBuffers buffers;
  private final UnpackedRows unpacked;
  private final Row aggregate;
  private final ImmutableList<WorkerResult> all;
  private Proposals proposals;

  /**
   * @param round closed with this
   * @param honest those of its answers that were sent
   * @param forged the adversary's rows, from {@code buffers}
   * @param buffers supplies the row for the aggregate, and supplied the forged rows
   * @param unpacked the packed rows as floats; closed with this
   */
  Step(
      long number,
      StepResults round,
      ImmutableList<WorkerResult> honest,
      List<WorkerResult> forged,
      StepBuffers buffers,
      UnpackedRows unpacked) {
    this.number = number;
    this.round = round;
    this.honest = honest;
    this.forged = ImmutableList.copyOf(forged);
    this.buffers = buffers;
    this.unpacked = unpacked;
    this.aggregate = buffers.take();
    this.all = ImmutableList.sortedCopyOf(BY_WORKER, Iterables.concat(honest, forged));
  }

  /** All answers in the order of worker ids, including the forged ones. */
  ImmutableList<WorkerResult> answers() {
    return all;
  }

  /** The answers that no colluding adversary forged. */
  ImmutableList<WorkerResult> honest() {
    return honest;
  }

  /** The aggregate, length d; undefined until the rule has run. */
  Row aggregate() {
    return aggregate;
  }

  /**
   * The rows in the form that rules take.
   *
   * @param answers at least one
   * @param unpacked unpacks packed rows
   */
  static Proposals proposals(long number, List<WorkerResult> answers, UnpackedRows unpacked) {
    int[] workers = new int[answers.size()];
    Arrays.setAll(workers, i -> answers.get(i).worker());
    if (answers.get(0).proposal() instanceof Payload.Signs) {
      return Proposals.ofSigns(
          number,
          workers,
          answers.stream()
              .map(answer -> ((Payload.Signs) answer.proposal()).row())
              .toArray(SignRow[]::new),
          unpacked::of);
    }
    Row[] rows = new Row[workers.length];
    Arrays.setAll(rows, i -> answers.get(i).proposal().handle());
    return Proposals.ofRows(number, workers, rows);
  }

  /**
   * All answers, of which there must be at least one, in the form that rules take. Always the same
   * object, which keeps the notes of the rule.
   */
  Proposals proposals() {
    if (proposals == null) {
      proposals = proposals(number, all, unpacked);
    }
    return proposals;
  }

  @Override
  public void close() {
    round.close();
    forged.forEach(answer -> buffers.proposals().give(answer.proposal()));
    buffers.give(aggregate);
    unpacked.close();
  }
}
