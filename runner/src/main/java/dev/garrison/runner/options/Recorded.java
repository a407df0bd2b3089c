package dev.garrison.runner.options;

import java.util.Optional;
import java.util.function.Predicate;

/**
 * How an option enters a run's identity: as a number, a truth value, a text, a plugin with all its
 * arguments, or a list of these. A new option must stay out by default, or stored runs would
 * differ.
 */
interface Recorded {
  /** Its resolved value, or else the given one or the default. */
  Recorded ALWAYS = (option, run) -> run.of(option);

  Recorded IF_GIVEN = (option, run) -> option.find(run.given);
  Recorded UNLESS_DEFAULT = (option, run) -> option.unusual(run.given);
  Recorded WITH_A_SERVER = when(run -> run.trainer.allows(Feature.SERVER_RULE));

  Optional<?> value(RunOption<?> option, ResolvedOptions run);

  static Recorded when(Predicate<ResolvedOptions> wanted) {
    return (option, run) -> wanted.test(run) ? run.of(option) : Optional.empty();
  }

  /** Wherever another option is recorded, and with a value that stands for none. */
  static Recorded beside(RunOption<?> other, Object none) {
    return (option, run) ->
        other.recordedValue(run).map(there -> run.of(option).map(Object.class::cast).orElse(none));
  }
}
