package dev.garrison.tools.plot;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.results.records.NoteSummary;
import dev.garrison.tools.signsgd.StudyArguments;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Reads the command lines of {@code bin/plot runs} and {@code bin/plot redteams}. */
final class RunsArguments {

  private RunsArguments() {}

  static PlotRequest.Runs read(Arguments arguments, String what, List<String> operands) {
    String notHere = "not with %s; name the folders".formatted(what);
    Option.refuseAny(
        arguments,
        notHere,
        StudyArguments.NET,
        PlotOptions.MODEL,
        PlotOptions.BLIND_INV,
        PlotOptions.BYZANTINE,
        PlotOptions.BLIND_INV_LIST,
        PlotOptions.BYZANTINE_LIST,
        StudyArguments.RESULTS,
        PlotOptions.ALLOW_MISSING,
        PlotOptions.UNFINISHED);
    RunFilter.OPTIONS.forEach(filter -> filter.refuseIfGiven(arguments, notHere));
    if (what.equals("redteams")) {
      Option.refuseAny(
          arguments,
          "for curves; redteams has none",
          PlotOptions.METRICS,
          PlotOptions.XLIM,
          PlotOptions.LOG);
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
    for (String name : PlotRequest.list(PlotOptions.METRICS.get(arguments))) {
      if (name.startsWith(NoteSummary.PREFIX)) {
        notes.add(name.substring(NoteSummary.PREFIX.length()));
      } else {
        metrics.add(RunMetric.of(name));
      }
    }
    return new PlotRequest.Runs(
        all,
        labels(arguments, all),
        PlotOptions.TITLE.find(arguments).orElse(""),
        ImmutableList.copyOf(metrics),
        PlotOptions.METRICS.isGiven(arguments),
        ImmutableList.copyOf(notes),
        View.read(arguments),
        PlotRequest.out(arguments, all));
  }

  private static ImmutableList<String> labels(Arguments arguments, List<Path> folders) {
    if (!PlotOptions.LABELS.isGiven(arguments)) {
      return ImmutableList.of();
    }
    List<String> labels = PlotOptions.LABELS.get(arguments);
    if (labels.size() != folders.size()) {
      throw PlotOptions.LABELS.refusal(
          "expected %d, one per folder, got %d".formatted(folders.size(), labels.size()));
    }
    return ImmutableList.copyOf(labels);
  }
}
