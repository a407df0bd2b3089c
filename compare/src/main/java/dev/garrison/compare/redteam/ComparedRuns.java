package dev.garrison.compare.redteam;

import dev.garrison.aggregators.python.PythonNames;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.sweep.grid.Setting;
import dev.garrison.compare.sweep.store.SweepFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Reads the runs of a red team, or of Python's {@code compare}, as a sweep. */
public final class ComparedRuns {
  /** The condition of a query that asks for each defence's worst attack. */
  public static final String UNDER_WORST = "attack=" + DefenceTables.WORST;

  private static final String ATTACK = "attack";

  private ComparedRuns() {}

  /** Returns whether a folder is that of a red team, or of Python's {@code compare}. */
  public static boolean areIn(Path folder) {
    return ComparisonFile.isIn(folder) || Files.exists(folder.resolve(Report.RUNS));
  }

  /**
   * Returns a sweep with the axes {@code attack} and {@code defence}, and a comparison's own. The
   * folder itself is that sweep's store.
   *
   * @param onlyWorst whether a comparison has only the attack {@code worst}, as in its tables
   * @throws dev.garrison.core.UserException if a red team there has kept no runs
   */
  public static SweepFile asSweep(Path folder, boolean onlyWorst) throws IOException {
    List<String> axes = new ArrayList<>(List.of(ATTACK, ComparisonFile.DEFENCE));
    List<SweepFile.Entry> entries = new ArrayList<>();
    if (ComparisonFile.isIn(folder)) {
      ComparisonFile file = ComparisonFile.read(folder);
      axes.addAll(file.axes());
      entries.addAll(onlyWorst ? worstEntries(folder, file) : entries(folder, file, false));
      entries.addAll(entries(folder, file, true));
    } else {
      List<KeptRuns.Run> runs = KeptRuns.read(folder);
      List<String> attacks = runs.stream().map(KeptRuns.Run::attack).toList();
      for (KeptRuns.Run run : runs) {
        Setting cell =
            Setting.EMPTY
                .with(ATTACK, PythonNames.shownAmong(run.attack(), attacks))
                .with(ComparisonFile.DEFENCE, run.rule());
        String key = folder.relativize(run.folder()).toString();
        entries.add(new SweepFile.Entry(cell, Setting.EMPTY, run.seed(), false, key, ""));
      }
    }
    return new SweepFile("", List.of(), "", "", axes, entries);
  }

  /** Returns the runs that try values, or else the final ones. */
  static List<SweepFile.Entry> entries(Path folder, ComparisonFile file, boolean tuning)
      throws IOException {
    Map<ComparisonFile.Team, List<KeptRuns.Run>> runs = new LinkedHashMap<>();
    for (ComparisonFile.Team team : file.teams(tuning)) {
      runs.put(team, ownRuns(folder, team));
    }
    List<String> attacks =
        runs.values().stream().flatMap(List::stream).map(KeptRuns.Run::attack).distinct().toList();
    List<SweepFile.Entry> entries = new ArrayList<>();
    runs.forEach((team, own) -> {
      // Without liars, the clean run is the first point of each attack's curve
      boolean isUnattacked =
          !tuning && own.stream().map(KeptRuns.Run::attack).allMatch(RedTeamRequest.NONE::equals);
      for (KeptRuns.Run run : own) {
        for (String attack : isUnattacked ? attacks : List.of(run.attack())) {
          entries.add(entry(folder, file, team, PythonNames.shownAmong(attack, attacks), run));
        }
      }
    });
    return entries;
  }

  private static List<SweepFile.Entry> worstEntries(Path folder, ComparisonFile file)
      throws IOException {
    List<ComparisonFile.Team> teams = file.teams(false);
    Criterion metric =
        Comparison.metric(teams.stream().map(team -> folder.resolve(team.folder())).toList());
    List<SweepFile.Entry> entries = new ArrayList<>();
    for (ComparisonFile.Team team : teams) {
      Row worst = Row.worstOf(Comparison.rows(folder.resolve(team.folder()), metric));
      Set<TrialKey> keys = worst.trials().stream().map(Trial::key).collect(Collectors.toSet());
      for (KeptRuns.Run run : ownRuns(folder, team)) {
        if (keys.contains(new TrialKey(run.attack(), run.seed()))) {
          entries.add(entry(folder, file, team, DefenceTables.WORST, run));
        }
      }
    }
    return entries;
  }

  /** Leaves out the controls. */
  private static List<KeptRuns.Run> ownRuns(Path folder, ComparisonFile.Team team)
      throws IOException {
    return KeptRuns.read(folder.resolve(team.folder())).stream()
        .filter(run -> run.rule().equals(KeptRuns.DEFENCE))
        .toList();
  }

  private static SweepFile.Entry entry(
      Path store, ComparisonFile file, ComparisonFile.Team team, String attack, KeptRuns.Run run) {
    return new SweepFile.Entry(
        Setting.EMPTY.with(ATTACK, attack).with(file.cell(team)),
        new Setting(team.tuned()),
        run.seed(),
        team.tuning(),
        store.relativize(run.folder()).toString(),
        "");
  }
}
