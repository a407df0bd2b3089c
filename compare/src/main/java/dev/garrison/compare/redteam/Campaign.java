package dev.garrison.compare.redteam;

import com.google.common.io.MoreFiles;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.folders.EarlierResults;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.compare.sweep.store.KeptProcesses;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Program;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.process.Quietly;
import dev.garrison.runner.stored.ServerRate;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;

/** One command: the defence's runs, its controls, its rivals, and the verdict. Not thread-safe. */
final class Campaign {

  /** Set by Python's {@code redteam} to the folder before this one, if it chooses new folders. */
  private static final String PREVIOUS = "GARRISON_PYTHON_PREVIOUS";

  /** The file in a finished rival's folder with the options that were chosen for it. */
  private static final String OPTIONS = "options.txt";

  private final Arguments typed;
  private final PluginRegistry registry;
  private final StopSignal stop;
  private final Judging judging;
  private final RunWarnings warnings = new RunWarnings();
  private final KeptProcesses workers = new KeptProcesses(TrialProcess.class);
  private final Plan plan;
  private final Verdict verdict;
  private final List<Standings.Entry> rivals = new ArrayList<>();
  private final List<String> absences = new ArrayList<>();
  private Optional<Standings.Entry> tuned = Optional.empty();

  /** Whether only the rivals have had their rates chosen. */
  private boolean isUntuned;

  /**
   * Plans the runs, and chooses the defence if the request leaves it open.
   *
   * @param registry closed by the caller
   * @param stop ends the campaign early
   * @param words the command line that the request was read from
   */
  Campaign(RedTeamRequest request, PluginRegistry registry, StopSignal stop, String... words) {
    this.typed = RedTeamOptions.parse(words);
    this.registry = registry;
    this.stop = stop;
    this.judging = Judging.of(typed);
    OptionalDouble maxSuccess =
        RedTeamOptions.MAX_ATTACK_SUCCESS
            .find(typed)
            .map(OptionalDouble::of)
            .orElse(OptionalDouble.empty());
    this.plan = Plan.of(request.withDefence(registry, warnings), registry, maxSuccess);
    plan.checkHostileClient();
    this.verdict = new Verdict(plan, "bin/redteam " + ShellWords.join(List.of(words)));
  }

  /**
   * Makes the runs and writes the report, even if the runs are stopped early.
   *
   * @return exit status
   * @throws UserException if a run's options are wrong
   * @throws RunFailedException if a run failed
   */
  int run(RedTeam.Extent extent) throws IOException {
    Path dir = plan.request().reportDir();
    Path previous = Optional.ofNullable(System.getenv(PREVIOUS)).map(Path::of).orElse(dir);
    try (KeptTrials kept = new KeptTrials(plan, () -> Setting.of(plan), true);
        workers) {
      RedTeamRun team =
          new RedTeamRun(
              plan, kept, Engine.of(typed), workers, judging, warnings, stop, Optional.empty());
      if (extent == RedTeam.Extent.CHECK) {
        team.check();
        return 0;
      }
      if (extent == RedTeam.Extent.TRIALS) {
        team.makeTrials(List.of());
        return stop.isAsked() ? Program.INTERRUPTED : 0;
      }
      try {
        team.makeTrials(KeptTrials.worstFirst(previous));
        if (!team.hasTrials()) {
          System.err.println("no run was done; nothing is written");
          return Program.INTERRUPTED;
        }
        System.out.println(standings(team).headline());
        team.makeControls();
      } catch (UserException | RunFailedException e) {
        reportWhatThereIs(team, e);
        throw e;
      }
      List<Rival> wanted = judging.control() ? Rival.of(typed, plan) : List.of();
      Path earlierRivals = previous.resolve(Rival.FOLDER);
      if (!wanted.isEmpty() && !previous.equals(dir) && Files.isDirectory(earlierRivals)) {
        EarlierResults.copy(MoreFiles.listFiles(earlierRivals), dir.resolve(Rival.FOLDER));
      }
      for (Rival rival : wanted) {
        meet(rival, team.findings());
      }
      boolean hasAllRivals = rivals.size() + absences.size() == wanted.size();
      boolean givesRate = Flags.LEARNING_RATE.names().stream().anyMatch(typed::has);
      isUntuned = givesRate && standings(team).trailsARival();
      if (isUntuned) {
        meet(Rival.TUNED, team.findings());
      }
      int status = verdict.draw(standings(team));
      boolean isCutShort = team.isCutShort() || !hasAllRivals || (isUntuned && stop.isAsked());
      return isCutShort ? Program.INTERRUPTED : status;
    }
  }

  /** Makes the runs that a rival's folder lacks. One that cannot run costs only its own row. */
  private void meet(Rival rival, Findings own) throws IOException {
    if (stop.isAsked()) {
      return;
    }
    try {
      String[] words = rival.words(typed, plan.request().reportDir());
      RedTeamRequest request = silently(() -> RedTeamRequest.parse(words).orElseThrow());
      Plan open = silently(() -> Plan.of(request, registry, OptionalDouble.empty()));
      Path options = request.reportDir().resolve(OPTIONS);
      try (KeptTrials kept = new KeptTrials(open, () -> Setting.ofRival(open, plan), false)) {
        // Measuring a rate takes as long as several runs, so a finished rival does without
        boolean isDone = kept.found().size() == open.keys().size() && Files.exists(options);
        Plan fitted = isDone ? open : silently(() -> fit(request));
        if (rival == Rival.TUNED && !isDone && hasSameRate(fitted)) {
          isUntuned = false;
          return;
        }
        RedTeamRun team =
            new RedTeamRun(
                fitted,
                kept,
                Engine.of(typed),
                workers,
                judging,
                new RunWarnings(),
                stop,
                Optional.of(rival));
        if (!isDone) {
          Files.deleteIfExists(options);
          team.makeRivalsTrials(own.scores());
          if (!team.hasTrials() || !team.findings().isComplete()) {
            return;
          }
          Durable.write(options, defenceOptions(fitted) + "\n");
        }
        String stored = Files.readString(options).strip();
        add(rival, stored, team.findings());
      }
    } catch (UserException | RunFailedException e) {
      absences.add("There is no comparison with %s (%s).".formatted(rival.title, e.getMessage()));
    }
  }

  private boolean hasSameRate(Plan other) {
    return ServerRate.of(other.request().shared()).equals(ServerRate.of(plan.request().shared()));
  }

  private void add(Rival rival, String options, Findings findings) {
    if (rival == Rival.TUNED) {
      String rules = verdict.defence().rules();
      tuned =
          Optional.of(entry(rules + ", tuned", rules + " at its tuned rate", options, findings));
      isUntuned = false;
    } else {
      rivals.add(entry(rival.label, rival.title, options, findings));
    }
  }

  private Standings.Entry entry(String label, String title, String options, Findings findings) {
    String rate = RateText.of(options, plan.request().shared());
    return new Standings.Entry(label, title, options, rate, findings);
  }

  private Plan fit(RedTeamRequest rival) {
    return Plan.of(
        rival.withDefence(registry, new RunWarnings()), registry, OptionalDouble.empty());
  }

  /** Drops what a rival's choices print, which would read as if it were about the user's rule. */
  private static <T> T silently(Supplier<T> work) {
    PrintStream out = System.out;
    PrintStream err = System.err;
    try (PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)) {
      System.setOut(nowhere);
      System.setErr(nowhere);
      return Quietly.get(work);
    } finally {
      System.setOut(out);
      System.setErr(err);
    }
  }

  private Standings standings(RedTeamRun team) {
    boolean isOpen = DefenceSpec.isLeftOpen(typed);
    String label = isOpen ? Rival.RECOMMENDED.label : verdict.defence().rules();
    String title = isOpen ? Rival.RECOMMENDED.title : label;
    return new Standings(
        entry(label, title, defenceOptions(plan), team.findings()),
        tuned,
        isUntuned,
        rivals,
        absences);
  }

  private static String defenceOptions(Plan plan) {
    return ShellWords.join(new DefenceSpec(plan.request().shared()).options().words());
  }

  private void reportWhatThereIs(RedTeamRun team, RuntimeException failure) {
    if (!team.hasFailedRun() || !team.hasTrials()) {
      return;
    }
    try {
      verdict.draw(standings(team));
    } catch (UncheckedIOException e) {
      failure.addSuppressed(e);
    }
  }
}
