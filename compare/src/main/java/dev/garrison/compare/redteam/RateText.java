package dev.garrison.compare.redteam;

import com.google.common.base.Splitter;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.recommendation.FallingRate;
import dev.garrison.runner.schedules.Fixed;
import dev.garrison.runner.stored.ServerRate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes a defence's learning rates for a table's cell, like {@code 7, falling}. */
final class RateText {
  private static final Pattern RATE_OPTION =
      Pattern.compile("--((?:local-)?learning-rate(?:-args)?)[ =](.+?)(?= --|$)");

  private RateText() {}

  /**
   * Returns the server's rate, and then that of any local steps.
   *
   * @param defence its options, as a shell would take them
   * @param task the options that all defences share
   */
  static String of(String defence, OptionValues task) {
    OptionValues run = task.without(Flags.names(Flags.LEARNING_RATE, Flags.OPTIMIZER));
    // These options' values have neither spaces nor quotation marks of their own
    Matcher option = RATE_OPTION.matcher(defence.replace("'", ""));
    while (option.find()) {
      run = run.with(option.group(1), Splitter.on(' ').splitToList(option.group(2)));
    }
    String local =
        Flags.LOCAL_LEARNING_RATE
            .find(run)
            .filter(_ -> !clientChoosesRate(task))
            .map(rate -> ", local " + of(rate))
            .orElse("");
    return of(ServerRate.of(run)) + local;
  }

  /** Returns whether the local rate is only a placeholder, which no client in Python reads. */
  private static boolean clientChoosesRate(OptionValues task) {
    return Flags.EXPERIMENT.get(task).name().equals(PythonExperiment.NAME)
        && PythonCaller.current().ask("implies", "local_learning_rate") != 0;
  }

  private static String of(PluginSpec schedule) {
    String start = schedule.args().get("initial-rate");
    if (start == null) {
      return schedule.toString();
    }
    if (schedule.isOneOf(Fixed.class)) {
      return start;
    }
    return start + ", " + (FallingRate.of(schedule).isPresent() ? "falling" : schedule.name());
  }
}
