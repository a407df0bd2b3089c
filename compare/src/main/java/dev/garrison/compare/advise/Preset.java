package dev.garrison.compare.advise;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.aggregators.Aggregator;
import dev.garrison.compare.assessment.Assessments;
import dev.garrison.compare.assessment.Criterion;
import dev.garrison.compare.options.Defences;
import dev.garrison.compare.options.HeldOut;
import dev.garrison.compare.options.SameShards;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.core.OptionValues;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.experiments.BatchOrder;
import dev.garrison.experiments.ComputedInPython;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.results.scores.ClassShares;
import dev.garrison.results.scores.Metric;
import dev.garrison.runner.config.AttackerData;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.optimizers.Sgd;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.recommendation.AttackerDataChoice;
import dev.garrison.runner.recommendation.FallingRate;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.recommendation.ServerClipping;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.trainers.parts.RunRules;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.Training;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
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
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The defences, the backdoor and the training options of a race, checked against the data. */
final class Preset {
  /** The likeliest first, in case there is no time for all. */
  private static final ImmutableList<Double> RATES =
      ImmutableList.of(0.1, 0.03, 0.3, 0.01, 0.003, 0.001);

  /** Multiples of the recommended peak, likewise. */
  private static final ImmutableList<Double> PEAKS = ImmutableList.of(1.0, 0.3, 3.0, 0.1, 0.03);

  /**
   * Of rates that are this close to the best, the least is taken: it gives a liar less leverage.
   */
  private static final double RATE_TOLERANCE = 0.005;

  private static final double CALIBRATION_SHARE = 0.25;
  private static final Criterion BALANCED = Criterion.of(Metric.BALANCED_ACCURACY);

  private final AdviceOptions options;
  private final PluginRegistry registry;
  private final StopSignal stop;
  private final int f;
  private final Criterion metric;
  private final boolean classes;
  private final boolean stratified;
  private final AttackerData attackerData;
  private final WorkerSizes sizes;
  private final List<Candidate> candidates = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final Backdoors backdoors;

  private OptionValues shared;

  /** The recommended clipping at the server, if the short list shares the recommended rate. */
  private Optional<String> clipping = Optional.empty();

  /**
   * The recommended schedule, which the whole short list has, but of a user's list only
   * "recommended".
   */
  private Optional<FallingRate> falling = Optional.empty();

  /** The constant rates that clean runs have chosen. */
  private Map<Candidate, Double> ownRates = Map.of();

  private final Map<OptionValues, Long> lengths = new HashMap<>();

  /** Reads the data, and refuses what cannot run with a {@link UserException}. */
  Preset(AdviceOptions options, PluginRegistry registry, StopSignal stop) {
    this.options = options;
    this.registry = registry;
    this.stop = stop;
    shared = options.training();
    f = Flags.NB_DECL_BYZ_WORKERS.get(shared);
    RunConfig plain = config(Candidate.AVERAGE);

    Experiment experiment =
        RunRules.inOption(
            Flags.EXPERIMENT.name(),
            () -> Experiment.create(registry, plain.experiment(), plain.numerics().seed()));
    if (experiment.train().access() == ExampleAccess.STREAMED) {
      throw Flags.EXPERIMENT.refusal(
          "advise holds out validation rows, and shards are only streamed; give it a sample that fits in memory, with csv or imagenet");
    }
    classes = experiment.train().shape().isClassification();
    stratified = experiment.train().shape().targets() == 1 && !Flags.SITE_DATA.isGiven(shared);
    RunConfig attacked =
        RunConfig.of(
            plain
                .options()
                .with(Flags.NB_REAL_BYZ_WORKERS.name(), f)
                .with(Flags.ATTACK.name(), "nan"));
    List<Long> seeds =
        LongStream.range(0, options.seeds()).mapToObj(k -> options.firstSeed() + k).toList();
    attackerData = AttackerDataChoice.choose(attacked, experiment, seeds);
    notes.add(SameShards.describe(attackerData, attacked.population()));
    sizes = WorkerSizes.of(experiment, plain);
    boolean imbalanced = ClassShares.of(experiment.train()).isImbalanced();
    boolean scoresClasses = !ModelWithGradient.lacksOutputs(experiment.model());
    metric =
        options
            .metric()
            .orElse(imbalanced && scoresClasses ? BALANCED : Criterion.usual(experiment));
    metric.check(experiment.train().shape());
    if (imbalanced) {
      allowForImbalance(experiment);
    }
    Supplier<Recommendation> recommendation = () -> recommend(experiment);
    boolean whole = options.defences().isEmpty() && shareUpdateOf(recommendation);
    if (!whole && takesMomentum(plain)) {
      shared = shared.with(Flags.WORKER_MOMENTUM.name(), 0.9);
    }
    admit(recommendation);
    for (String attack : StandardAttacks.NAMES) {
      obstacle(attack).ifPresent(why -> notes.add("Left out " + why + "."));
    }
    backdoors = new Backdoors(options, registry, plain, experiment);
  }

  /** If the score counts all classes the same, so should the training. */
  private void allowForImbalance(Experiment experiment) {
    ClassShares shares = ClassShares.of(experiment.train());
    System.err.printf(
        Locale.ROOT,
        "info: the classes are imbalanced: the rarest has %.2g%% of the examples, and a constant answer is %.1f%% accurate; ranking by %s%n",
        100 * shares.share(shares.rarest().orElseThrow()),
        100 * shares.share(shares.commonest().orElseThrow()),
        metric);
    if (Set.of(BALANCED, Assessments.RECALL).contains(metric)
        && !Flags.CLASS_WEIGHTS.isGiven(shared)
        && !Flags.PRIVACY.isGiven(shared)
        && !ComputedInPython.hasClient(experiment.model())
        && experiment.partition().order() == BatchOrder.SHUFFLED) {
      shared = shared.with(Flags.CLASS_WEIGHTS.name(), "balanced");
      notes.add(
          "All runs have --class-weights balanced, which finds more rare examples and raises more false alarms; --class-weights none turns it off.");
    }
  }

  private Recommendation recommend(Experiment experiment) {
    Recommendation found =
        Recommendation.of(
            registry,
            RunConfig.of(options.training().with(HostFlags.CHECKPOINT_DIR.name(), "-")),
            () -> experiment);
    falling = Flags.LEARNING_RATE.find(found.chosen()).flatMap(FallingRate::of);
    return found;
  }

  /**
   * Gives all defences the recommended momentum, decay and clipping; false if the run has no
   * recommendation.
   */
  private boolean shareUpdateOf(Supplier<Recommendation> recommendation) {
    try {
      OptionValues chosen = recommendation.get().chosen();
      clipping = ServerClipping.firstStage(chosen);
      shared =
          shared.with(
              chosen.without(
                  Flags.names(
                      Flags.PRE_AGGREGATORS,
                      Flags.AGGREGATOR,
                      Flags.CLASS_WEIGHTS,
                      Flags.LOGIT_OFFSET,
                      Flags.LEARNING_RATE)));
      falling.ifPresent(
          rate -> notes.add("In all runs, the learning rate falls from its peak to zero."));
      return true;
    } catch (UserException e) {
      notes.add("The runs lack the recommended schedule (%s).".formatted(e.getMessage()));
      return false;
    }
  }

  private Optional<FallingRate> scheduleOf(Candidate defence) {
    return falling.filter(rate -> options.defences().isEmpty() || defence.recommended());
  }

  /** Epochs take fewer steps with examples held out, and more if attackers hold only copies. */
  private OptionValues scheduled(Candidate defence, OptionValues run) {
    return scheduleOf(defence)
        .map(
            rate -> run.with(Flags.LEARNING_RATE.name(), rate.withEnds(List.of(steps(run))).spec()))
        .orElse(run);
  }

  private boolean takesMomentum(RunConfig config) {
    return Stream.of(
                Flags.WORKER_MOMENTUM, Flags.LOCAL_STEPS, Flags.ASSIGNMENT, Flags.PARTICIPATION)
            .noneMatch(option -> option.isGiven(shared))
        && config.optimizer().isOneOf(Sgd.class);
  }

  private RunConfig config(Candidate defence) {
    return RunConfig.of(command(defence, 1).with(HostFlags.CHECKPOINT_DIR.name(), "-"));
  }

  /** A defence of the short list that cannot run is left out; one of the user's is a mistake. */
  private void admit(Supplier<Recommendation> recommendation) {
    boolean own = !options.defences().isEmpty();
    Map<Candidate, UserException> refused = new LinkedHashMap<>();
    for (Candidate defence :
        own
            ? options.defences().stream()
                .map(text ->
                    text.equals(Candidate.RECOMMENDED) && !registry.knows(Aggregator.KIND, text)
                        ? new Candidate(new DefenceSpec(recommendation.get().chosen()), true)
                        : Candidate.parse(text, registry))
                .distinct()
                .toList()
            : Candidate.shortList(f, prefixes())) {
      try {
        RunConfig config = config(defence);
        Defences.of(registry, config, ParameterRanges.whole()).check(registry, config);
        candidates.add(defence);
      } catch (UserException e) {
        boolean named =
            e.option()
                .filter(Flags.names(Flags.AGGREGATOR, Flags.PRE_AGGREGATORS)::contains)
                .isPresent();
        refused.put(defence, named ? e.renamed(own ? "--defences" : "--nb-workers") : e);
      }
    }
    if (candidates.isEmpty() || (own && !refused.isEmpty())) {
      throw refused.values().iterator().next();
    }
    refused.forEach(
        (defence, why) -> notes.add("Left out %s (%s).".formatted(defence, why.getMessage())));
  }

  /** The prefixes of defences that the options leave open, and the data and model allow. */
  private Set<String> prefixes() {
    Set<String> usable = new HashSet<>();
    if (sizes.areUnequal() && !Flags.WEIGHTS.isGiven(shared) && !Flags.PRIVACY.isGiven(shared)) {
      usable.add("weighted");
    }
    for (String prefix : List.of(Flags.SOFT_BALANCING, Flags.BALANCED_TRAINING, "offset")) {
      RunOption<?> option = prefix.equals("offset") ? Flags.LOGIT_OFFSET : Flags.CLASS_WEIGHTS;
      if (classes && !option.isGiven(shared)) {
        try {
          RunConfig probe = config(Candidate.parse(prefix + " average"));
          // Unlike prepare, this prints no warnings, which would be about the plain average
          Training.observed(registry, probe, stop, new RunObserver() {}).close();
          usable.add(prefix);
        } catch (UserException e) {
          notes.add("No defence was tried with %s (%s).".formatted(option, e.getMessage()));
        }
      }
    }
    return usable;
  }

  /** Tries the backdoors against the average, after {@link #calibrate}. */
  void chooseBackdoor(BudgetedRuns runs) throws IOException {
    backdoors.choose(track(runs, CALIBRATION_SHARE), stop);
    notes.add(backdoors.verdict());
  }

  /** Makes heats within a share of the remaining time. */
  Race.Track track(BudgetedRuns runs, double share) {
    return backdoors.track(runs, this::trial, share);
  }

  /**
   * Chooses learning rates by clean runs, unless one is given or implied. The short list shares
   * one, and each defence that the user has named gets its own. Refuses a hopeless budget.
   */
  void calibrate(BudgetedRuns runs) throws IOException {
    Candidate first =
        candidates.stream().filter(one -> !one.recommended()).findFirst().orElse(candidates.get(0));
    OptionValues clean = trial(new Heat(first, Heat.NONE, options.firstSeed()));
    if (first.recommended()
        || Flags.names(Flags.LEARNING_RATE, Flags.LOCAL_STEPS).stream().anyMatch(shared::has)) {
      cleanScores(runs, "timing", ImmutableMap.of("a clean run", clean));
      return;
    }
    String rate = Flags.LEARNING_RATE.name();
    Optional<FallingRate> schedule =
        scheduleOf(first).flatMap(any -> FallingRate.of(Flags.LEARNING_RATE.get(clean)));
    List<Double> rates = schedule.map(Preset::peaks).orElse(RATES);
    List<Candidate> tuned =
        options.defences().isEmpty()
            ? List.of(first)
            : candidates.stream().filter(defence -> !defence.recommended()).toList();
    ImmutableMap.Builder<String, OptionValues> trials = ImmutableMap.builder();
    // If the budget ends early, all defences have tried about the same rates
    for (double value : rates) {
      Object spec = schedule.<Object>map(usual -> usual.withPeak(value).spec()).orElse(value);
      for (Candidate defence : tuned) {
        Heat heat = new Heat(defence, Heat.NONE, options.firstSeed());
        trials.put(name(defence, value), trial(heat).with(rate, spec));
      }
    }
    Map<String, Double> values =
        cleanScores(runs, "choosing a learning rate", trials.buildOrThrow());
    if (values.isEmpty()) {
      return;
    }
    List<Double> tried =
        rates.stream()
            .filter(value ->
                tuned.stream().allMatch(defence -> values.containsKey(name(defence, value))))
            .sorted()
            .toList();
    if (tried.isEmpty()) {
      throw AdviceOptions.tooShort("one run of each defence takes more than a quarter of it");
    }
    Map<Candidate, Double> chosen =
        Maps.toMap(tuned, defence -> bestRate(tried, value -> values.get(name(defence, value))));
    if (schedule.isPresent()) {
      falling = schedule.map(usual -> usual.withPeak(chosen.get(first)));
    } else {
      shared = shared.with(rate, chosen.get(first));
      ownRates = chosen;
    }
    List<String> texts =
        tuned.stream()
            .map(defence -> chosen.get(defence) + (tuned.size() > 1 ? " for " + defence : ""))
            .toList();
    String hint =
        chosen.containsValue(tried.getLast()) ? "; more steps or a larger --lr may do better" : "";
    notes.add(
        "Clean runs chose the learning rate %s from %s%s."
            .formatted(String.join(", ", texts), Joiner.on(", ").join(tried), hint));
  }

  /** Returns the least of some rising rates whose score is about the best. */
  private double bestRate(List<Double> rates, Function<Double, Double> score) {
    double best =
        Collections.max(
            rates.stream().map(score).toList(),
            Comparator.comparingDouble(value -> metric.sign() * value));
    return Iterables.find(
        rates, rate -> metric.shortfall(score.apply(rate), best) <= RATE_TOLERANCE);
  }

  private static List<Double> peaks(FallingRate usual) {
    return Lists.transform(
        PEAKS, factor -> new BigDecimal(factor * usual.peak(), new MathContext(2)).doubleValue());
  }

  /** Returns the scores of the runs that ended in time; none after a signal. */
  private Map<String, Double> cleanScores(
      BudgetedRuns runs, String title, ImmutableMap<String, OptionValues> trials)
      throws IOException {
    Map<String, Heat.Score> scores = runs.make(title, trials, CALIBRATION_SHARE);
    if (stop.isAsked()) {
      return Map.of();
    } else if (scores.isEmpty()) {
      throw AdviceOptions.tooShort("one run takes more than a quarter of it");
    }
    return ImmutableMap.copyOf(
        Maps.transformValues(scores, score -> score.model().required(metric)));
  }

  private static String name(Candidate defence, double rate) {
    return defence + " at the learning rate " + rate;
  }

  /** The options to train with a defence, on all training examples. */
  OptionValues command(Candidate defence) {
    return scheduled(defence, command(defence, 1));
  }

  /** The cap on the weights shrinks with the share of the examples that is trained on. */
  private OptionValues command(Candidate defence, double share) {
    OptionValues command =
        shared.with(clipping.map(defence::clippedBy).orElseGet(defence::options));
    if (ownRates.containsKey(defence)) {
      command = command.with(Flags.LEARNING_RATE.name(), ownRates.get(defence));
    }
    return defence.weighted() && !Flags.WEIGHT_CAP.isGiven(shared)
        ? command
            .with(Flags.WEIGHTS.name(), "examples")
            .with(Flags.WEIGHT_CAP.name(), Math.max(1, (int) (share * sizes.cap(f))))
        : command;
  }

  /** The options of a run of the race. */
  OptionValues trial(Heat heat) {
    return scheduled(heat.defence(), unscheduled(heat));
  }

  private OptionValues unscheduled(Heat heat) {
    OptionValues run =
        heldOut(command(heat.defence(), 1 - options.validation()))
            .with(Flags.SEED.name(), heat.seed())
            .with(Flags.NB_REAL_BYZ_WORKERS.name(), f)
            .with(Flags.ATTACKER_DATA.name(), attackerData.word())
            .with(Flags.EVALUATION_DELTA.name(), evaluationDelta(heat))
            .with(HostFlags.CHECKPOINT_DIR.name(), "-")
            .with(HostFlags.NO_PROGRESS.name(), List.of());
    return heat.attack().equals(Heat.NONE) ? run : attacked(run, heat.attack());
  }

  private OptionValues attacked(OptionValues run, String attack) {
    String option = Flags.ATTACK.name();
    String timed = StandardAttacks.timed(registry, attack, () -> steps(run.with(option, attack)));
    return run.with(option, StandardAttacks.strongest(registry, timed));
  }

  /** Returns the length of a defence's runs under attack. */
  long attackedSteps(Candidate defence) {
    return steps(unscheduled(new Heat(defence, attacks().get(0), options.firstSeed())));
  }

  /** The steps of an epoch depend on the data and on who attacks, but not on the defence. */
  private long steps(OptionValues run) {
    if (!Flags.MAX_EPOCH.isGiven(run)) {
      return RunConfig.steps(run);
    }
    OptionValues plain =
        run.without(
                Flags.names(
                    Flags.AGGREGATOR,
                    Flags.PRE_AGGREGATORS,
                    Flags.CLASS_WEIGHTS,
                    Flags.LOGIT_OFFSET))
            .with(Candidate.AVERAGE.options())
            .with(HostFlags.CHECKPOINT_DIR.name(), "-");
    return lengths.computeIfAbsent(plain, this::lastStep);
  }

  private long lastStep(OptionValues plain) {
    try (Training probe =
        Training.observed(registry, RunConfig.of(plain), stop, new RunObserver() {})) {
      return probe.lastStep();
    }
  }

  /** The hidden backdoor is also scored halfway, to see whether its success still rises. */
  private long evaluationDelta(Heat heat) {
    return heat.attack().startsWith(StandardAttacks.BACKDOOR) && !Flags.MAX_EPOCH.isGiven(shared)
        ? (RunConfig.steps(shared) + 1) / 2
        : -1;
  }

  /** A stratified share has the rare classes, and is the same with and without attackers. */
  private OptionValues heldOut(OptionValues run) {
    return stratified
        ? run.with(Flags.VALIDATION_SHARE.name(), options.validation())
        : HeldOut.of(registry, run, Double.toString(options.validation()));
  }

  Criterion metric() {
    return metric;
  }

  AdviceOptions options() {
    return options;
  }

  List<Candidate> candidates() {
    return candidates;
  }

  /** The standard attacks that apply, with the backdoors. */
  List<String> attacks() {
    return Stream.concat(
            StandardAttacks.UNTARGETED.stream().filter(name -> obstacle(name).isEmpty()),
            backdoors.attacks().stream())
        .toList();
  }

  private Optional<String> obstacle(String attack) {
    return !classes && StandardAttacks.NEEDING_CLASSES.contains(attack)
        ? Optional.of(attack + ": needs classes")
        : StandardAttacks.obstacle(registry, attack, RunConfig.hasOneServer(shared));
  }

  /** Sentences on what was chosen or left out. */
  List<String> notes() {
    return notes;
  }
}
