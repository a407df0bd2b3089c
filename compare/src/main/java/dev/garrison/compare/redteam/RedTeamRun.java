package dev.garrison.compare.redteam;

import com.google.common.collect.Lists;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.batch.Batch;
import dev.garrison.compare.batch.BatchProgress;
import dev.garrison.compare.batch.RunWarnings;
import dev.garrison.compare.sweep.store.Engine;
import dev.garrison.compare.sweep.store.KeptProcesses;
import dev.garrison.compare.sweep.store.Manifest;
import dev.garrison.compare.sweep.store.Manifests;
import dev.garrison.compare.sweep.store.StoredRun;
import dev.garrison.compare.sweep.store.SweepWorker;
import dev.garrison.compare.triggers.TriggerProbe;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Makes the runs of one defence that its folder lacks. One thread. */
final class RedTeamRun implements Batch.Listener {
  /** The workers' folder within the report's, while runs are under way. */
  private static final String STORE = ".runs";

  /** About how much longer a run takes under an attack, since many try the defence first. */
  private static final double ATTACKED = 2;

  /** A warning that only repeats what the attack {@code silent} is for, and what the table says. */
  private static final Pattern SILENCE =
      Pattern.compile("step \\d+ is skipped, .*\\(first in: silent, seed -?\\d+\\)");

  /**
   * A run to make.
   *
   * @param isTrial false for a control, and for a clean run that only chooses triggers and gives
   *     baselines
   * @param control what runs in place of the defence
   */
  private record Job(TrialKey key, boolean isTrial, Optional<Control> control) {
    boolean isClean() {
      return control.isEmpty() && key.attack().equals(RedTeamRequest.NONE);
    }

    String name(Optional<Rival> rival) {
      if (control.isPresent()) {
        return control.get().title + " under " + key;
      }
      String run = rival.map(one -> one.label + " under ").orElse("") + key;
      return isTrial ? run : "baselines " + (rival.isPresent() ? "of " : "under ") + run;
    }
  }

  private final Engine engine;
  private final KeptProcesses workers;
  private final StopSignal stop;
  private final PrintStream err = System.err;

  private final Plan plan;
  private final Optional<Rival> rival;
  private final Judging judging;
  private final List<String> notes = new ArrayList<>();
  private final KeptTrials kept;
  private final List<Trial> trials;

  /** The trials that were missing at the start. */
  private final List<TrialKey> missingTrials = new ArrayList<>();

  /** The jobs of the current batch. */
  private final List<Job> open = new ArrayList<>();

  /** What each seed's clean run has found. */
  private final Map<Long, TriggerProbe.Result> probes = new HashMap<>();

  /** Finished trials that wait for their baseline. */
  private final Map<TrialKey, StoredRun> waiting = new LinkedHashMap<>();

  private final Set<Job> made = new HashSet<>();

  private final RunWarnings warnings;

  /** The other lines that runs have printed, each of which is shown once too. */
  private final Set<String> said = ConcurrentHashMap.newKeySet();

  /** Ends the current batch, at a signal or at the first failure. */
  private StopSignal end;

  private Optional<RuntimeException> failure = Optional.empty();
  private BatchProgress progress;

  /**
   * Begins with the runs that are kept.
   *
   * @param kept closed by the caller
   * @param workers this machine's processes, also closed by the caller
   * @param warnings has those that were shown before the runs
   * @param stop ends the red team early
   * @param rival empty for the user's own defence
   */
  RedTeamRun(
      Plan plan,
      KeptTrials kept,
      Engine engine,
      KeptProcesses workers,
      Judging judging,
      RunWarnings warnings,
      StopSignal stop,
      Optional<Rival> rival) {
    this.plan = plan;
    this.kept = kept;
    this.engine = engine;
    this.workers = workers;
    this.judging = judging;
    this.warnings = warnings;
    this.stop = stop;
    this.rival = rival;
    plan.personalModels().ifPresent(notes::add);
    plan.attackingSites().ifPresent(notes::add);
    this.trials = new ArrayList<>(kept.found());
    missingTrials.addAll(plan.keys());
    trials.forEach(trial -> missingTrials.remove(trial.key()));
  }

  /** Lists the first batch. Each seed has its clean run, the given attacks, and then the others. */
  private void order(List<String> first) {
    Map<String, Integer> places = new HashMap<>(Map.of(RedTeamRequest.NONE, -1));
    first.forEach(attack -> places.putIfAbsent(attack, places.size()));
    if (!first.isEmpty()) {
      missingTrials.sort(
          Comparator.comparingLong(TrialKey::seed)
              .thenComparing(key -> places.getOrDefault(key.attack(), Integer.MAX_VALUE)));
    }
    for (long seed : plan.seeds()) {
      TrialKey clean = new TrialKey(RedTeamRequest.NONE, seed);
      if (!missingTrials.contains(clean) && !probe(seed).attacks().isEmpty()) {
        open.add(new Job(clean, false, Optional.empty()));
      }
      open.addAll(trialJobs(key -> key.seed() == seed && !isChosen(key)));
    }
  }

  private boolean isChosen(TrialKey key) {
    return plan.targets().chosen().has(key.attack());
  }

  private List<Job> trialJobs(Predicate<TrialKey> wanted) {
    return missingTrials.stream()
        .filter(wanted)
        .map(key -> new Job(key, true, Optional.empty()))
        .toList();
  }

  /** What a seed's missing trials need to know from its clean run. */
  private TriggerProbe probe(long seed) {
    return new TriggerProbe(
        missingTrials.stream()
            .filter(key -> key.seed() == seed)
            .map(TrialKey::attack)
            .filter(plan.targets().attacks()::contains)
            .toList(),
        false);
  }

  /** The key with its chosen trigger, if it has one. */
  private TrialKey resolved(TrialKey key) {
    if (!isChosen(key)) {
      return key;
    }
    return new TrialKey(
        trials.stream()
            .filter(trial -> trial.key().equals(key))
            .map(trial -> trial.detail().chosen())
            .findAny()
            .orElseGet(() -> plan.targets().chosen().resolve(key.attack(), probes.get(key.seed()))),
        key.seed());
  }

  /** Refuses what cannot run, and trains nothing. */
  void check() {
    if (!missingTrials.isEmpty()) {
      preflight().refuseWhatCannotRun(line -> {});
    }
  }

  private Preflight preflight() {
    return new Preflight(plan, judging, stop);
  }

  /**
   * Checks the defence's missing runs, and makes them.
   *
   * @param first the attacks to begin with
   * @throws UserException if a run's options are wrong
   * @throws RunFailedException if a run failed
   */
  void makeTrials(List<String> first) throws IOException {
    order(first);
    kept.foundWarnings().stream().filter(warnings::add).forEach(found -> warn(found, err::println));
    if (open.isEmpty()) {
      kept.noteOnEarlier().ifPresent(err::println);
      kept.replaceEarlier();
      err.printf(
          "all %d runs are there already; --overwrite makes them again%n", plan.keys().size());
      return;
    }
    // Find mistakes that do not depend on the attack first
    Preflight preflight = preflight();
    Optional<ScoresFile> scores = preflight.refuseWhatCannotRun(this::say);
    if (plan.leavesOutSlow()) {
      err.println(
          "slow is left out: without --step-timeout every step waits for everybody, and no number"
              + " changes");
    }
    if (!stop.isAsked()) {
      kept.prepare(scores.orElseThrow());
      kept.noteOnEarlier().ifPresent(err::println);
      makeMissing(preflight);
    }
  }

  /**
   * Makes a rival's missing runs. The user's own defence has shown that the attacks can run.
   *
   * @param own the scores of that defence
   */
  void makeRivalsTrials(ScoresFile own) throws IOException {
    order(List.of());
    if (!open.isEmpty()) {
      kept.prepare(ScoresFile.empty(own.usual(), own.metric(), List.of()));
      makeMissing(preflight());
    }
  }

  /** Plugins get processes of their own, since they may crash or hang. */
  private boolean mayStayHere() {
    return engine.isLocal() && plan.request().plugins().isEmpty();
  }

  /**
   * Whether this process makes the runs sooner than new ones. Waits for late workers are not timed.
   */
  private boolean isBrief(RunConfig config, Preflight preflight) {
    RedTeamRequest request = plan.request();
    if (!mayStayHere()
        || request.processes().isPresent()
        || !config.behaviour().stepWait().isEndless()) {
      return false;
    }
    int processes = fitting(config);
    double steps = ATTACKED * (double) request.steps() * missingTrials.size();
    return processes == 1
        || preflight.hasStep(seconds -> !Processes.areFaster(steps * seconds, processes));
  }

  /** The chosen triggers are a second batch, since they follow from the clean runs. */
  private void makeMissing(Preflight preflight) throws IOException {
    RunConfig config = plan.config(plan.keys().get(0));
    boolean here = isBrief(config, preflight);
    List<Job> later = trialJobs(this::isChosen);
    int done = trials.size() + open.size();
    makeRuns(announced(here ? 1 : fitting(config)), trials.size(), later.size());
    if (!later.isEmpty() && !stop.isAsked()) {
      open.clear();
      open.addAll(later);
      makeRuns(here ? 1 : fitting(config), done, 0);
    }
  }

  private void say(String line) {
    if (RunWarnings.isWarning(line)) {
      warnings.addLine("", line).ifPresent(warning -> err.println(warning.line()));
    } else {
      sayOnce(line);
    }
  }

  private static void warn(RunWarnings.Warning warning, Consumer<String> console) {
    if (!SILENCE.matcher(warning.sentence()).matches()) {
      console.accept(warning.line());
    }
  }

  /** Prints a line about this machine, which does not belong in the report. */
  private void sayOnce(String line) {
    if (said.add(line)) {
      err.println(line);
    }
  }

  private Criterion metric() {
    return judging.metric(kept.scores().usual());
  }

  boolean hasTrials() {
    return !trials.isEmpty();
  }

  boolean hasFailedRun() {
    return failure.isPresent();
  }

  /** Returns whether a signal has left runs of the latest batch undone. */
  boolean isCutShort() {
    return stop.isAsked() && !made.containsAll(open);
  }

  /** Returns the results so far, once there are trials. */
  Findings findings() {
    Criterion metric = metric();
    return new Findings(
        Row.byDamage(
            Row.of(plan.attacks(), Lists.transform(trials, trial -> trial.judged(metric)))),
        plan.seeds(),
        plan.keys().size(),
        judging.require().orElse(metric.worst()),
        plan.targets(),
        kept.scores().judged(metric),
        List.copyOf(notes));
  }

  /** Runs the controls without an attack, and under the one that harmed the defence most. */
  void makeControls() throws IOException {
    if (stop.isAsked() || !judging.control()) {
      return;
    }
    List<Trial> compared =
        findings().compared().stream().flatMap(row -> row.trials().stream()).toList();
    for (Control control : plan.controls()) {
      List<Trial> missing =
          compared.stream()
              .filter(trial -> kept.scores().control(control, trial.key()).isEmpty())
              .toList();
      if (!missing.isEmpty() && !stop.isAsked()) {
        makeControl(control, missing);
      }
    }
  }

  /** Each control is a batch of its own, so that one which cannot run spares the other. */
  private void makeControl(Control control, List<Trial> missing) throws IOException {
    RunConfig config;
    try {
      config = RunConfig.of(control.options(plan, missing.get(0).key()));
    } catch (UserException e) {
      leaveOutControl(control, e.getMessage());
      return;
    }
    open.clear();
    missing.forEach(trial -> open.add(new Job(trial.key(), false, Optional.of(control))));
    int processes = fitting(config);
    double seconds = missing.stream().mapToDouble(Trial::seconds).sum();
    makeRuns(mayStayHere() && !Processes.areFaster(seconds, processes) ? 1 : processes, 0, 0);
  }

  private void leaveOutControl(Control control, String reason) {
    notes.add("The %s cannot run with these options (%s).".formatted(control.title, reason));
  }

  private int fitting(RunConfig config) {
    if (!engine.isLocal()) {
      return Math.min(open.size(), plan.request().processes().orElse(engine.usualProcesses()));
    }
    return Processes.count(plan.request(), config, open.size(), workers.size(), this::sayOnce);
  }

  private int announced(int processes) {
    if (plan.request().progress() && rival.isPresent()) {
      err.printf("comparing with %s; --no-control leaves it out%n", rival.get().title);
    } else if (plan.request().progress()) {
      err.printf(
          "attacks: %d, seeds: %d, runs: %d, processes: %d%n",
          plan.attacks().size(), plan.seeds().size(), plan.keys().size(), processes);

      if (trials.size() > 0) {
        err.printf("%d runs are there already; resuming with the others%n", trials.size());
      }
    }
    return processes;
  }

  private void makeRuns(int processes, int done, int later) throws IOException {
    Path store = plan.request().reportDir().resolve(STORE);
    Durable.discard(store);
    end = new StopSignal();
    stop.whenAsked(end::ask);
    progress = new BatchProgress(done + open.size() + later, done, plan.request().progress());
    Batch batch = Batch.of(store, manifests(), progress, this);
    if (!engine.isLocal()) {
      batch.makeOn(engine, TrialProcess.class, processes, true, end);
    } else if (processes > 1) {
      batch.makeIn(workers, processes, end);
    } else {
      // This process may need their memory
      workers.close();
      batch.makeHere(SweepWorker::new, end);
    }
    if (end.isAsked() || batch.isOver()) {
      Durable.discard(store);
    } else {
      failure =
          Optional.of(
              new RunFailedException("the processes did not make all runs; see " + store, ""));
    }
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  /** Only other machines can have other code or data, and hashing them takes a second or more. */
  private List<Manifest> manifests() {
    if (engine.isLocal()) {
      return open.stream().map(job -> manifest(job, Manifest::unchecked)).toList();
    }
    try (Manifests manifests = new Manifests(plan.request().shared())) {
      return open.stream()
          .map(job -> manifest(job, run -> manifests.of(run, RunConfig.of(run))))
          .toList();
    }
  }

  private Manifest manifest(Job job, Function<OptionValues, Manifest> describe) {
    TrialKey key = resolved(job.key);
    Manifest run =
        describe.apply(
            job.control.isPresent() ? job.control.get().options(plan, key) : plan.options(key));
    return job.isClean() ? run.with(probe(key.seed())) : run;
  }

  @Override
  public String name(int index) {
    return open.get(index).name(rival);
  }

  @Override
  public void printed(int index, String line) {
    // Warnings about a control or a rival would read as if they were about the defence
    if (open.get(index).control.isPresent() || rival.isPresent()) {
      return;
    }
    if (RunWarnings.isWarning(line)) {
      warnings.addLine(name(index), line).ifPresent(warning -> warn(warning, progress::println));
    } else if (said.add(line)) {
      progress.println(name(index) + ": " + line);
    }
  }

  @Override
  public String ended(int index, StoredRun run) throws IOException {
    Optional<Control> control = open.get(index).control;
    if (!run.isDone()) {
      if (!end.isAsked() && control.isPresent() && run.trace().isEmpty()) {
        leaveOutControl(control.get(), run.failure().orElseThrow());
        end.ask();
      } else if (!end.isAsked()) {
        String reason = name(index) + ": " + run.failure().orElseThrow();
        Optional<String> trace = run.trace();
        failure =
            Optional.of(
                trace.isPresent()
                    ? new RunFailedException(reason, trace.get())
                    : new UserException(reason));
        end.ask();
      }
      return "failed";
    }
    Job job = open.get(index);
    made.add(job);
    if (job.isClean()) {
      probes.put(job.key.seed(), TriggerProbe.Result.read(run.folder()));
    }
    if (control.isPresent()) {
      kept.add(control.get(), Trial.of(job.key, run, kept.scores().usual()), run);
    } else if (job.isTrial) {
      waiting.put(job.key, run);
    }
    addCompleteTrials();
    return Trial.of(job.key, run, metric()).outcome();
  }

  private void addCompleteTrials() throws IOException {
    for (TrialKey key : List.copyOf(waiting.keySet())) {
      if (probes.containsKey(key.seed()) || !plan.targets().attacks().contains(key.attack())) {
        StoredRun run = waiting.remove(key);
        TriggerProbe.Result clean = probes.getOrDefault(key.seed(), TriggerProbe.Result.NONE);
        String chosen = isChosen(key) ? resolved(key).attack() : "";
        Detail detail = Detail.of(run, clean, key.attack(), chosen);
        add(Trial.of(key, run, kept.scores().usual()).with(detail), run);
      }
    }
  }

  private void add(Trial trial, StoredRun run) {
    kept.add(trial, run, warnings.all());
    trials.add(trial);
    Trial worst =
        Collections.min(
            Lists.transform(trials, one -> one.judged(metric())),
            Comparator.comparing(Trial::halted).thenComparingDouble(Trial::merit));
    progress.remark(
        String.format(Locale.ROOT, "worst %.4f %s", worst.last(), worst.key().attack()));
  }
}
