package dev.garrison.tools.plot;

import com.google.common.collect.ImmutableList;
import dev.garrison.compare.assessment.IdleSeeds;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.folders.RunRecords;
import dev.garrison.compare.redteam.ComparedRuns;
import dev.garrison.core.UserException;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.results.records.RunChange;
import dev.garrison.results.records.RunCurves;
import dev.garrison.runner.notes.AttackNotes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Reads the runs of a figure and groups them into curves. */
final class RunShelf {
  private static final Logger LOG = LogManager.getLogger();

  private final PlotRequest.Runs request;
  private final List<RunCurves> curves = new ArrayList<>();
  private final List<RunSettings> settings = new ArrayList<>();
  private final RunNames names;

  /**
   * Reads all runs.
   *
   * @throws UserException if a folder does not contain a run
   */
  RunShelf(PlotRequest.Runs request) {
    this.request = request;
    for (Path folder : request.folders()) {
      curves.add(read(folder));
      settings.add(RunSettings.read(folder));
      FileDigests.check(folder, List.of("run.json", "eval", "metrics.csv"));
    }
    names = new RunNames(settings);
    EarlierResults.warnOfMixedRuns(request.folders());
  }

  private static RunCurves read(Path folder) {
    String problem =
        ComparedRuns.areIn(folder)
            ? "it is a red team's; draw its runs with garrison sweep query DIR --figure curves --columns defence"
            : "neither eval nor metrics.csv is in it";
    return UncheckedIo.get(new RunRecords(folder)::curves)
        .orElseThrow(() ->
            new UserException("DIR: %s is not a run's folder: %s".formatted(folder, problem)));
  }

  /** The settings that all runs share; empty if none are known. */
  String common() {
    return names.common();
  }

  /** The curves. Runs with the same settings and label form one curve, unless they diverged. */
  List<RunGroup> groups() {
    Map<List<Object>, List<Integer>> alike = new LinkedHashMap<>();
    for (int run = 0; run < curves.size(); run++) {
      boolean alone =
          settings.get(run).values().isEmpty() || curves.get(run).diverged().isPresent();
      alike
          .computeIfAbsent(
              List.of(
                  settings.get(run).values(),
                  settings.get(run).changes(),
                  label(run),
                  isIdle(run),
                  alone ? run : -1),
              key -> new ArrayList<>())
          .add(run);
    }
    return alike.values().stream().map(this::withoutRepeats).map(this::group).toList();
  }

  /** Keeps only the longest of several runs with the same seed and data. */
  private List<Integer> withoutRepeats(List<Integer> runs) {
    Map<String, Integer> byDraw = new LinkedHashMap<>();
    for (int run : runs) {
      String draw = settings.get(run).draw();
      Integer other = byDraw.get(draw);
      boolean longer = other == null || curves.get(run).last() > curves.get(other).last();
      if (longer) {
        byDraw.put(draw, run);
      }
      if (other != null) {
        LOG.info(
            "{}: the same run as {}; the longer one is drawn",
            request.folders().get(run),
            request.folders().get(other));
      }
    }
    return List.copyOf(byDraw.values());
  }

  private RunGroup group(List<Integer> runs) {
    int first = runs.get(0);
    String label = label(first);
    if (runs.size() > 1) {
      label += " (%d runs)".formatted(runs.size());
    }
    if (isIdle(first)) {
      label += " (no attacker acted)";
    }
    if (curves.get(first).diverged().isPresent()) {
      label += " (diverged at step %d)".formatted(curves.get(first).diverged().getAsLong());
    }
    ImmutableList<RunChange> changes = settings.get(first).changes();
    if (!changes.isEmpty()) {
      label += ", changed at step " + changes.get(changes.size() - 1).step();
    }
    return new RunGroup(
        label,
        runs.stream().map(curves::get).collect(ImmutableList.toImmutableList()),
        runs.stream().map(request.folders()::get).toList(),
        changes);
  }

  private boolean isIdle(int run) {
    return curves.get(run).diverged().isEmpty()
        && IdleSeeds.isIdle(AttackNotes.read(request.folders().get(run)).remarks());
  }

  private String label(int run) {
    if (!request.labels().isEmpty()) {
      return request.labels().get(run);
    }
    String own = names.own(settings.get(run));
    String aggregator = settings.get(run).values().getOrDefault("aggregator", "");
    return !own.isEmpty() ? own : !aggregator.isEmpty() ? aggregator : folderName(run);
  }

  /** The folder's name, or its path if another folder has the same name. */
  private String folderName(int run) {
    Path folder = request.folders().get(run);
    String name = name(folder);
    boolean single = request.folders().stream().filter(one -> name(one).equals(name)).count() == 1;
    return single ? name : folder.toString();
  }

  private static String name(Path folder) {
    return folder.toAbsolutePath().normalize().getFileName().toString();
  }
}
