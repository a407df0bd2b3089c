package dev.garrison.runner.weights;

import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.core.UserException;
import dev.garrison.core.state.State;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.SavedRun;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keeps the shift that undoes class balancing in a checkpoint. It lies beside the parameters, which
 * a resumed run needs as they were trained.
 */
public final class StoredShift {
  private static final String PREFIX = "bias-shift";

  private StoredShift() {}

  /** Adds the vectors that hold a shift to a run's state, and returns that. */
  public static State addTo(State state, BiasShift shift) {
    shift
        .byStart()
        .forEach(
            (start, amounts) -> state.putVector(PREFIX + "/" + start, Floats.toArray(amounts)));
    return state;
  }

  /** Returns a checkpoint's shift, which is empty for most runs. */
  public static BiasShift in(Checkpoint checkpoint) {
    Map<Integer, List<Float>> byStart = new HashMap<>();
    for (Map.Entry<String, float[]> stored : checkpoint.arraysUnder(PREFIX).entrySet()) {
      Integer start = Ints.tryParse(stored.getKey());
      float[] amounts = stored.getValue();
      if (start == null
          || start < 0
          || start > checkpoint.parameters().dimension() - amounts.length) {
        throw new UserException(
            "the checkpoint's bias shift does not fit its model; copy the whole folder again");
      }
      byStart.put(start, Floats.asList(amounts));
    }
    return new BiasShift(byStart);
  }

  /** Returns whether a run balanced its classes, and its checkpoint does not undo that. */
  static boolean isMissing(SavedRun run, Checkpoint checkpoint) {
    Identity identity = run.identity();
    return in(checkpoint).isEmpty()
        && (identity.has(Flags.CLASS_WEIGHTS)
            || identity.has(Flags.LOGIT_OFFSET)
            ||
            // Other partitions may wrap the balanced one
            identity.argument(Flags.PARTITION.name()).orElse("").contains("class-balanced"));
  }
}
