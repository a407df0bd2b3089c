package dev.garrison.core.checks;

import com.google.common.base.Suppliers;
import dev.garrison.core.Reason;
import dev.garrison.core.Stateful;
import dev.garrison.core.UserException;
import dev.garrison.core.bytecode.UserCode;
import java.lang.reflect.Field;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** What a run has learnt about one plugin class, and the messages about it. Thread-safe. */
final class PluginFindings {
  private static final String DERIVE =
      "draw from seed.derive(\"name\", step).random() in each call";

  /** Whether any run in this process has called a class. */
  private static final ClassValue<AtomicBoolean> CALLED_IN_PROCESS =
      new ClassValue<>() {
        @Override
        protected AtomicBoolean computeValue(Class<?> type) {
          return new AtomicBoolean();
        }
      };

  private final Class<?> type;
  private final Consumer<String> warnings;
  private final Supplier<List<Class<?>>> ownClasses;
  final Supplier<Boolean> usesRandomness;
  final Supplier<Boolean> writesFiles;

  private boolean isCalled;

  /** Whether an earlier run, as in a sweep, may have left values in static fields. */
  volatile boolean followsAnotherRun;

  /** Whether an instance was built after the first call. */
  volatile boolean hasLateInstances;

  volatile boolean changesStatics;

  /** Whether an attack has tried rows on an instance. */
  volatile boolean isTried;

  /** Whether further repetitions would tell nothing new. */
  volatile boolean isSettled;

  private volatile Optional<String> undeclaredState = Optional.empty();

  PluginFindings(Class<?> type, Consumer<String> warnings) {
    this.type = type;
    this.warnings = warnings;
    usesRandomness = Suppliers.memoize(() -> new UserCode().usesRandomness(type));
    writesFiles =
        Suppliers.memoize(() -> UserCode.isOutside(type) && new UserCode().writesFiles(type));
    ownClasses =
        Suppliers.memoize(
            () -> UserCode.isOutside(type) ? new UserCode().ownClasses(type) : List.of(type));
  }

  /**
   * Returns the static fields of the class, and of the classes that it uses in its jar or folder.
   */
  Map<Field, Object> staticFields() {
    return PluginFields.ofClasses(ownClasses.get());
  }

  synchronized boolean isCalled() {
    return isCalled;
  }

  synchronized void noteCall() {
    if (!isCalled) {
      isCalled = true;
      followsAnotherRun = CALLED_IN_PROCESS.get(type).getAndSet(true);
    }
  }

  /** Warns if a new instance may truncate a file that another one has written to. */
  synchronized void noteInstance() {
    if (isCalled && !hasLateInstances) {
      hasLateInstances = true;
      if (writesFiles.get()) {
        warn(
            "writes files, but this run needs several instances of it, which may overwrite each other's lines; record numbers with Proposals.note");
      }
    }
  }

  /** Runs a part of a check. Its failure must not end a run that works without it. */
  <T> Optional<T> attempt(PluginCall call, Supplier<T> check) {
    try {
      return Optional.of(check.get());
    } catch (CancellationException e) {
      throw e;
    } catch (RuntimeException e) {
      // Before its first step, a plugin may have no state to give.
      if (call.step > 0) {
        isSettled = true;
        warn(
            "cannot be checked, and may not resume, since a second instance failed (%s); let it start at any step, with its memory in Stateful"
                .formatted(Reason.of(e)));
      }
      return Optional.empty();
    }
  }

  void warnOfStatic(Field field) {
    warn(
        "changes the static field %s, which runs and trials share, and a resumed run loses; if results depend on it, %s"
            .formatted(field.getName(), remedy(Optional.of(field))));
  }

  void warnOfField(Field field) {
    warn(
        "changes the field %s, which an attack's trials disturb, and a resumed run loses; if later results depend on it, %s"
            .formatted(field.getName(), remedy(Optional.empty())));
  }

  void warnOfRestartedGenerator() {
    warn("its random generator starts again in this resumed run; " + DERIVE);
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
  void report(
      Repetition.Cause cause, Optional<Field> shared, boolean holdsFloats, boolean resumed) {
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
          warnOfRestartedGenerator();
        }
      }
      case CHANCE -> {
        isSettled = true;
        if (shared.isPresent() && (holdsFloats || !usesRandomness.get())) {
          foundState(shared);
        } else {
          warn(
              "gave two results for the same rows, so a seed does not repeat this run; keep no state in static fields, and "
                  + DERIVE);
        }
      }
    }
  }

  void foundState(Optional<Field> shared) {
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
