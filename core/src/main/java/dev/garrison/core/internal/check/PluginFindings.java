package dev.garrison.core.internal.check;

import com.google.common.base.Suppliers;
import dev.garrison.core.Stateful;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.UserCode;
import java.lang.reflect.Field;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What a run has learnt about one plugin class, and the messages about it. Thread-safe. */
final class PluginFindings {
  private static final String DERIVE =
      "draw from seed.derive(\"name\", step).random() in each call";

  private final Class<?> type;
  private final Consumer<String> warnings;
  final Supplier<Boolean> usesRandomness;

  volatile boolean changesRows;

  /** Whether an attack has tried rows on an instance. */
  volatile boolean isTried;

  /** Whether further repetitions would tell nothing new. */
  volatile boolean isSettled;

  private volatile Optional<String> undeclaredState = Optional.empty();

  PluginFindings(Class<?> type, Consumer<String> warnings) {
    this.type = type;
    this.warnings = warnings;
    usesRandomness = Suppliers.memoize(() -> new UserCode().usesRandomness(type));
  }

  void warn(String problem) {
    warnings.accept(type.getName() + ": " + problem);
  }

  UserException refusal(String problem) {
    return new UserException(type.getName() + ": " + problem);
  }

  UserException unwrittenOutput() {
    return refusal(
        "leaves elements of its output unwritten, or uses what they held before; write every element of the given array, for example by starting with Arrays.fill");
  }

  /** Acts on a repetition's finding. The field is a static one that the call changed. */
  void report(Repetition.Cause cause, Optional<Field> shared, boolean resumed) {
    switch (cause) {
      case NOTHING -> {}
      case OLD_OUTPUT -> throw unwrittenOutput();
      case EARLIER_CALLS -> foundState(shared);
      case EARLIER_CALLS_OR_DRAWS ->
          warn(
              "answers differently after earlier calls, so resumes and an attack's trials change its results; %s, or %s"
                  .formatted(remedy(shared), DERIVE));
      case GENERATOR -> {
        if (resumed) {
          warn("its random generator starts again in this resumed run; " + DERIVE);
        }
      }
      case CHANCE -> {
        isSettled = true;
        if (shared
            .filter(field -> PluginFields.holdsFloats(field) || !usesRandomness.get())
            .isPresent()) {
          foundState(shared);
        } else {
          warn(
              "gave two results for the same rows, so a seed does not repeat this run; keep no state in static fields, and "
                  + DERIVE);
        }
      }
    }
  }

  private void foundState(Optional<Field> shared) {
    isSettled = true;
    undeclaredState = Optional.of(remedy(shared));
    refuseStateInTrials();
    warn("has undeclared state, which a resumed run loses; " + remedy(shared));
  }

  void refuseStateInTrials() {
    if (isTried && undeclaredState.isPresent()) {
      throw refusal(
          "has undeclared state, so the attack's trials would falsify the result; "
              + undeclaredState.get());
    }
  }

  private String remedy(Optional<Field> shared) {
    return shared
            .map(field -> "make the static field " + field.getName() + " an instance field, and ")
            .orElse("")
        + (Stateful.class.isAssignableFrom(type)
            ? "let state() and restore() cover all that it remembers"
            : "implement " + Stateful.class.getName());
  }
}
