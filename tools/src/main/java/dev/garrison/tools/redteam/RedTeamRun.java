package dev.garrison.tools.redteam;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.internal.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** One red team, from its request to its report. One thread. */
final class RedTeamRun implements AutoCloseable {
  private final PluginRegistry registry;
  private final StopSignal stop;
  private final PrintStream err = System.err;
  private final Notices notices = new Notices(err::println);
  private final Plan plan;
  private final Verdict conclusion;
  private final KeptTrials kept;
  private final TrialProgress tally;

  /**
   * @param registry closed by the caller
   * @param stop ends the red team early
   * @param words the command line, for the report
   * @throws UserException if the report's folder is not available
   */
  RedTeamRun(RedTeamRequest request, PluginRegistry registry, StopSignal stop, String words) {
    this.registry = registry;
    this.stop = stop;
    this.plan = Plan.of(request, registry);
    this.conclusion = new Verdict(plan, "bin/redteam " + words);
    this.kept = new KeptTrials(plan, registry);
    this.tally = new TrialProgress(plan.keys().size(), kept.found(), System::nanoTime);
  }

  /**
   * Makes the runs and writes the report, even if the runs are stopped early.
   *
   * @return exit status
   * @throws UserException if a run's options are wrong
   * @throws RunFailedException if a run failed
   */
  int run() {
    if (tally.done() == tally.total()) {
      err.printf("all %d runs are there already; --overwrite makes them again%n", tally.total());
      return conclusion.draw(tally.trials(), err);
    }
    // Find mistakes that do not depend on the attack first
    RunConfig config = plan.config(plan.keys().get(0));
    CapturedErrors.during(
        line -> notices.accept(new Notice("", line)),
        new Preflight(registry, plan, stop)::refuseWhatCannotRun);
    if (plan.leavesOutSlow()) {
      err.println(
          "slow is left out: without --step-timeout every step waits for everybody, and no number"
              + " changes");
    }
    if (!stop.isAsked()) {
      kept.prepare();
      kept.earlier()
          .ifPresent(
              dir ->
                  err.println(
                      "another build of Garrison made the results there; running again, and keeping them in "
                          + dir));
      makeRuns(processes(config));
    }
    return conclusion.draw(tally.trials(), err);
  }

  private int processes(RunConfig config) {
    int processes = Processes.count(plan.request(), config, open().size(), err::println);
    if (plan.request().progress()) {
      err.printf(
          "attacks: %d, seeds: %d, runs: %d, processes: %d%n",
          plan.attacks().size(), plan.seeds().size(), tally.total(), processes);
      if (tally.done() > 0) {
        err.printf("%d runs are there already; resuming with the others%n", tally.done());
      }
    }
    return processes;
  }

  private List<TrialKey> open() {
    Set<TrialKey> done = new HashSet<>();
    kept.found().forEach(trial -> done.add(trial.key()));
    return plan.keys().stream().filter(key -> !done.contains(key)).toList();
  }

  private void makeRuns(int processes) {
    List<TrialMaker> makers = new ArrayList<>();
    try (Display display = display()) {
      notices.to(display::line);
      try {
        hire(makers, processes);
        new TrialPool(makers, open(), stop, kept, tally, display).work();
      } finally {
        makers.forEach(TrialMaker::close);
        notices.to(err::println);
      }
    } catch (RuntimeException e) {
      reportWhatThereIs(e);
      throw e;
    }
  }

  private void hire(List<TrialMaker> makers, int processes) {
    if (processes == 1) {
      makers.add(new InProcessTrials(registry, plan, stop, notices));
      return;
    }
    int cores = Math.max(1, Runtime.getRuntime().availableProcessors() / processes);
    for (int i = 0; i < processes; i++) {
      makers.add(new ProcessTrials(plan, cores, notices));
    }
  }

  private Display display() {
    if (!plan.request().progress()) {
      return Display.quiet(err);
    }
    int width = Terminal.width(0);
    return width > 0 ? new BarDisplay(err, tally, width) : new LineDisplay(err, tally);
  }

  private void reportWhatThereIs(RuntimeException failure) {
    try {
      conclusion.draw(tally.trials(), err);
    } catch (UncheckedIOException e) {
      failure.addSuppressed(e);
    }
  }

  @Override
  public void close() {
    kept.close();
  }
}
