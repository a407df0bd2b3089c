package dev.garrison.tools.plot;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.results.records.NoteSummary;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reads the command lines of {@code bin/plot runs} and {@code bin/plot redteams}. */
final class RunsArguments {
  private static final ImmutableList<String> OF_GRIDS =
      ImmutableList.of(
          "net",
          "model",
          "blind-inv",
          "byzantine",
          "blind-inv-list",
          "byzantine-list",
          "results",
          "allow-missing",
          "unfinished");

  private RunsArguments() {}

  static PlotRequest.Runs read(Arguments arguments, String what, List<String> operands) {
    for (String option : Iterables.concat(OF_GRIDS, RunFilter.NAMES)) {
      if (arguments.has(option)) {
        throw UserException.option(option, "not with %s; name the folders".formatted(what));
      }
    }
    if (what.equals("redteams")) {
      for (String option : List.of("metrics", "xlim", "log")) {
        if (arguments.has(option)) {
          throw new UserException("--%s: for curves; redteams has none".formatted(option));
        }
      }
    }
    if (operands.isEmpty()) {
      throw new UserException(
          "DIR: missing; name folders, like bin/plot %s %s/*".formatted(what, what));
    }
    ImmutableList.Builder<Path> folders = ImmutableList.builder();
    for (String text : operands) {
      Path folder = UserPath.parse(text);
      if (!Files.isDirectory(folder)) {
        throw new UserException("DIR: " + text + " is not a folder");
      }
      folders.add(folder);
    }
    ImmutableList<Path> all = folders.build();
    Set<RunMetric> metrics = new LinkedHashSet<>();
    Set<String> notes = new LinkedHashSet<>();
    for (String name :
        PlotRequest.list(arguments.text("metrics").orElse("acc,loss,training-loss"))) {
      if (name.startsWith(NoteSummary.PREFIX)) {
        notes.add(name.substring(NoteSummary.PREFIX.length()));
      } else {
        metrics.add(RunMetric.parse(name));
      }
    }
    return new PlotRequest.Runs(
        all,
        labels(arguments, all),
        arguments.text("title").orElse(""),
        ImmutableList.copyOf(metrics),
        ImmutableList.copyOf(notes),
        View.read(arguments),
        PlotRequest.out(arguments));
  }

  private static ImmutableList<String> labels(Arguments arguments, List<Path> folders) {
    if (!arguments.has("labels")) {
      return ImmutableList.of();
    }
    List<String> labels = PlotRequest.list(arguments.text("labels").orElseThrow());
    if (labels.size() != folders.size()) {
      throw UserException.option(
          "labels", "expected %d, one per folder, got %d".formatted(folders.size(), labels.size()));
    }
    return ImmutableList.copyOf(labels);
  }
}
