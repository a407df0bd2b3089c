package dev.garrison.cluster;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.codec.Payload;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * The workers' answers in one step. The rows return to the pool when its owner closes this object;
 * until then they must not be modified. Any thread.
 */
public final class StepResults implements AutoCloseable {
  private final ImmutableList<WorkerResult> answers;
  private final Runnable release;
  private final AtomicBoolean closed = new AtomicBoolean();

  /**
   * @param answers by strictly increasing worker id
   * @param giveBack called with each proposal when its owner closes this object
   */
  public StepResults(ImmutableList<WorkerResult> answers, Consumer<Payload> giveBack) {
    this(answers, () -> answers.forEach(answer -> giveBack.accept(answer.proposal())));
  }

  private StepResults(ImmutableList<WorkerResult> answers, Runnable release) {
    this.answers = answers;
    this.release = release;
  }

  /**
   * Answers that were collected in parts.
   *
   * @param parts of different workers; closed with this
   */
  public static StepResults join(List<StepResults> parts) {
    return new StepResults(
        parts.stream()
            .flatMap(part -> part.answers().stream())
            .sorted(Comparator.comparingInt(WorkerResult::worker))
            .collect(ImmutableList.toImmutableList()),
        () -> parts.forEach(StepResults::close));
  }

  /** Answers, by increasing worker id. */
  public ImmutableList<WorkerResult> answers() {
    return answers;
  }

  @Override
  public void close() {
    if (closed.getAndSet(true)) {
      throw new IllegalStateException("round is closed already");
    }
    release.run();
  }
}
