package dev.garrison.experiments;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.util.stream.Stream;
import org.tensorflow.exceptions.TFFailedPreconditionException;
import org.tensorflow.exceptions.TFInvalidArgumentException;

/** Recognizes a model's graph that refuses a batch, which is a fault of the data or the model. */
public final class ModelFailure {
  private static final ImmutableSet<String> CALLERS =
      ImmutableSet.of(GraphGradients.class.getName(), Replica.class.getName());

  private ModelFailure() {}

  /** Returns such a failure as a {@link UserException} of one line, and any other as it is. */
  public static Throwable explain(Throwable failure) {
    Throwable cause = Throwables.getRootCause(failure);
    boolean refused =
        cause instanceof TFInvalidArgumentException
            || cause instanceof TFFailedPreconditionException;
    if (!refused
        || failure instanceof UserException
        || Stream.of(cause.getStackTrace())
            .noneMatch(frame -> CALLERS.contains(frame.getClassName()))) {
      return failure;
    }
    String reason =
        Reason.of(cause)
            .replaceAll("\\s*\\[\\[\\{\\{node (\\S+)}}]]", " (at $1)")
            .lines()
            .findFirst()
            .orElse("");
    return new UserException("the model cannot compute a batch: " + reason, failure)
        .withRemedy("correct the examples or the model");
  }
}
