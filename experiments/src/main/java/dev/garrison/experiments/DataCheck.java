package dev.garrison.experiments;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.experiments.schema.TableLimits;
import java.io.PrintStream;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Looks for examples that cannot be read, before a run comes across the first. */
public final class DataCheck {
  private static final int NAMED = 10;

  private DataCheck() {}

  /**
   * Looks for seconds at most, see {@link Dataset#problems}.
   *
   * @throws UserException naming what was found
   */
  public static void quick(Experiment experiment) {
    ImmutableList<String> found = problems(experiment, false);
    if (!found.isEmpty()) {
      int more = found.size() - NAMED;
      throw new UserException(
          "%s of the data cannot be read: %s%s"
              .formatted(
                  found.size() == 1 ? "one file" : found.size() + " files",
                  String.join("; ", found.subList(0, Math.min(NAMED, found.size()))),
                  more > 0
                      ? "; and " + more + " more, which garrison train --check-data names"
                      : ""));
    }
  }

  /**
   * Reads every example once and prints a line for each problem, or else that there is none.
   *
   * @param name of the experiment
   * @param source makes it; a failure that has suppressed ones counts as those
   * @throws UserException if there are any problems
   */
  public static Experiment thorough(String name, Supplier<Experiment> source, PrintStream out) {
    Experiment experiment;
    try {
      experiment = source.get();
    } catch (UserException e) {
      if (e.getSuppressed().length == 0) {
        throw e;
      }
      Stream.of(e.getSuppressed()).map(Throwable::getMessage).forEach(out::println);
      int named = e.getSuppressed().length;
      throw new UserException(
          "%s: %s%s examples cannot be read; correct them"
              .formatted(name, named == TableLimits.NAMED_MISTAKES ? "at least " : "", named),
          e);
    }
    ImmutableList<String> problems = problems(experiment, true);
    problems.forEach(out::println);
    String examples =
        "%s training and %s test examples"
            .formatted(experiment.train().size(), experiment.test().size());
    if (!problems.isEmpty()) {
      throw new UserException(
          "%s: %s of %s cannot be read; repair or remove their files"
              .formatted(name, problems.size(), examples));
    }
    out.println(name + ": all " + examples + " can be read");
    return experiment;
  }

  private static ImmutableList<String> problems(Experiment experiment, boolean thorough) {
    return Stream.of(experiment.train(), experiment.test())
        .flatMap(data -> data.problems(thorough).stream())
        .collect(ImmutableList.toImmutableList());
  }
}
