package dev.garrison.runner.config;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dev.garrison.core.NearestName;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Scope;
import java.util.List;
import java.util.Set;

/** The names of the options that configure a run. */
public final class RunOptions {

  /** Options about a run's own files and process, which a repetition of the run should not copy. */
  private static final ImmutableSet<String> ITS_OWN = Flags.in(Scope.FILES, Scope.LAUNCH);

  /** Options that spread a run over several processes. */
  public static final ImmutableSet<String> ELSEWHERE = Flags.in(Scope.PLACEMENT);

  /** All options of a run. */
  public static final ImmutableSet<String> ALL =
      Flags.names(option -> option.scope() != Scope.COMMAND);

  private RunOptions() {}

  /** The options that a repetition of a run may copy. */
  public static OptionValues repeatable(OptionValues options) {
    return options
        .without(ITS_OWN)
        .without(
            options.all(HostFlags.TRACE.name()).isEmpty()
                ? Set.of()
                : Set.of(HostFlags.TRACE.name()));
  }

  /**
   * Refuses a name that is not an option of a run.
   *
   * @param name without its two dashes
   * @throws UserException naming the option that was probably meant, if any
   */
  public static void check(String name) {
    if (!ALL.contains(name)) {
      throw new UserException(
          "unknown option --%s%s"
              .formatted(
                  name,
                  NearestName.of(name, ALL)
                      .map(match -> "; did you mean --" + match + "?")
                      .orElse("; garrison train --help all lists a run's options")));
    }
  }

  /**
   * Refuses options if one of them is not an option of a run, or is a switch whose value means
   * neither on nor off.
   *
   * @return the options without the switches that are off
   */
  public static OptionValues check(OptionValues options) {
    options.given().forEach(RunOptions::check);
    return Switches.resolve(options);
  }

  /** The same with {@code --until-step} as {@code --max-step}, for a run that begins anew. */
  public static OptionValues anew(OptionValues options) {
    return Flags.UNTIL_STEP.isGiven(options)
        ? options
            .without(Set.of(Flags.UNTIL_STEP.name()))
            .with(Flags.MAX_STEP.name(), options.all(Flags.UNTIL_STEP.name()))
        : options;
  }

  /** Returns the words of a run's further outputs, which its folder does not store. */
  public static List<String> furtherOutputs(RunConfig config) {
    Set<String> outputs =
        Flags.names(
            HostFlags.EXPORT_DIR,
            HostFlags.PREDICTIONS,
            HostFlags.SUMMARY_DIR,
            HostFlags.EVALUATION_FILE,
            HostFlags.CREDENTIALS);
    OptionValues options = config.options();
    return options.without(Sets.difference(options.given(), outputs)).words();
  }

  /** The command that repeats a run in a new folder. */
  public static String command(OptionValues options) {
    return "bin/runner " + ShellWords.join(anew(repeatable(options)).words());
  }
}
