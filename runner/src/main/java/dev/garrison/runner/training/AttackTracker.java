package dev.garrison.runner.training;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeRangeSet;
import com.google.common.math.Stats;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.AttackTarget;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.WaitingAttack;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.Placement;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/** Follows a run's targeted attack: the steps at which it acts, and its success. Any thread. */
final class AttackTracker {

  private static final double ALIVE = 0.5;

  /** A smaller gain may be the noise of training. */
  private static final double MIN_GAIN = 0.005;

  /** Above this, a longer run has little to add. */
  private static final double COMPLETE = 0.95;

  private final Optional<AttackTarget> acting;
  private final AttackWindow window;
  private final LongPredicate attackSteps;
  private final Optional<AttackTarget> measured;
  private final Set<Integer> attackers;

  /** Empty unless the workers' steps are those of the run. */
  private final Optional<Participation> participation;

  /** All attackers, as long as client sampling has chosen none of them. */
  private Set<Integer> undrawn;

  private final RangeSet<Long> attacked = TreeRangeSet.create();
  private final NavigableMap<Long, Double> successes = new TreeMap<>();

  /** Refuses a {@code --measure-attack} that cannot be measured. */
  AttackTracker(TrainerParts parts) {
    RunConfig config = parts.config();
    Optional<AttackTarget> first =
        config.attack().flatMap(spec -> targeted(parts, Flags.ATTACK, spec));
    acting =
        first.or(
            () -> config.localAttack().flatMap(spec -> targeted(parts, Flags.LOCAL_ATTACK, spec)));
    window =
        (first.isPresent() ? config.attack() : config.localAttack())
            .filter(_ -> acting.isPresent())
            .map(spec -> AttackWindow.of(parts.registry(), spec))
            .orElse(AttackWindow.ALWAYS);
    attackSteps = config.attack().map(spec -> stepsOf(parts, spec, first)).orElse(_ -> true);
    attackers = first.isPresent() ? config.population().byzantine() : config.population().local();
    measured = config.measuredAttack().map(spec -> asked(parts, spec)).or(() -> acting);
    participation =
        config.isServed() && config.arrivals().isEmpty()
            ? Optional.of(Participation.of(config))
            : Optional.empty();
    boolean areFixed = participation.isPresent() && config.placement() != Placement.ANEW;
    boolean samples = config.rounds().participants() < config.population().workers();
    undrawn = areFixed && samples ? config.population().faulty() : Set.of();
  }

  private static Optional<AttackTarget> targeted(
      TrainerParts parts, RunOption<?> option, PluginSpec spec) {
    return RunRules.inOption(option.name(), () -> LocalAttacks.isTargeted(parts.registry(), spec))
        ? Optional.of((AttackTarget) parts.attack(option.name(), spec))
        : Optional.empty();
  }

  /** It builds no further attack, unless that has a window of its own. */
  private static LongPredicate stepsOf(
      TrainerParts parts, PluginSpec spec, Optional<AttackTarget> targeted) {
    AttackWindow shared = AttackWindow.of(parts.registry(), spec);
    Class<?> type = parts.registry().describe(Attack.KIND, spec.name()).type();
    if (targeted.isEmpty() && !WaitingAttack.class.isAssignableFrom(type)) {
      return shared::isOpenAt;
    }
    Object attack = targeted.isPresent() ? targeted.get() : parts.attack(Flags.ATTACK.name(), spec);
    return step -> shared.lets(attack, step);
  }

  private static AttackTarget asked(TrainerParts parts, PluginSpec spec) {
    if (parts.experiment().test().access() == ExampleAccess.ABSENT) {
      throw Flags.MEASURE_ATTACK.refusal("needs examples on the server; give --test-data");
    }
    return targeted(parts, Flags.MEASURE_ATTACK, spec)
        .orElseThrow(() ->
            Flags.MEASURE_ATTACK.refusal(
                spec.name()
                    + " has no target; name an attack like backdoor or targeted-label-flip"));
  }

  /** The attack whose success the evaluations report. */
  Optional<AttackTarget> measured() {
    return measured;
  }

  /** Returns false at a step, counted from 0, at which {@code --attack} waits or pauses. */
  boolean actsAt(long step) {
    return attackSteps.test(step);
  }

  /** Receives every step, including those before a resume. */
  synchronized void step(StepMetrics row) {
    long number = row.step() - 1;
    if (!undrawn.isEmpty()
        && !Collections.disjoint(undrawn, participation.orElseThrow().at(number).orElseThrow())) {
      undrawn = Set.of();
    }
    if (participation.isEmpty()
        || acting.isEmpty()
        || row.skipped()
        || !window.lets(acting.get(), number)) {
      return;
    }
    Set<Integer> drawn =
        participation
            .get()
            .at(number)
            .<Set<Integer>>map(some -> Sets.intersection(attackers, some))
            .orElse(attackers);
    if (!row.missing().containsAll(drawn)) {
      attacked.add(Range.closedOpen(row.step(), row.step() + 1));
    }
  }

  /** Receives every evaluation, including those before a resume. */
  synchronized void evaluated(long step, Map<String, Double> scores) {
    if (scores.containsKey(EvaluationLine.ATTACK_SUCCESS)) {
      successes.put(step, scores.get(EvaluationLine.ATTACK_SUCCESS));
    }
  }

  /** What there is to say after the last evaluation, beside the trainer's own remarks. */
  synchronized AttackNotes notes(List<String> ofTrainer) {
    List<String> remarks = new ArrayList<>(ofTrainer);
    if (acting.isPresent()
        && participation.isPresent()
        && attacked.isEmpty()
        && !remarks.contains(AttackNotes.NEVER_ACTED)) {
      remarks.add(AttackNotes.NEVER_ACTED);
    }
    if (!undrawn.isEmpty() && !remarks.contains(AttackNotes.NEVER_ACTED)) {
      remarks.add(AttackNotes.NEVER_DRAWN);
    }
    if (measured.isPresent() && successes.isEmpty()) {
      remarks.add("success is undefined: the attack aims at no test example here");
    }
    if (acting.isPresent()
        && !successes.isEmpty()
        && !remarks.contains(AttackNotes.NEVER_ACTED)
        && continuesAfter(successes.lastKey())
        && isRising(successes)) {
      remarks.add(AttackNotes.RISING);
    }
    return new AttackNotes(
        remarks,
        attacked.asRanges().stream()
            .map(range -> new AttackNotes.Steps(range.lowerEndpoint(), range.upperEndpoint() - 1))
            .toList(),
        attacked.isEmpty() || successes.isEmpty() || continuesAfter(successes.lastKey())
            ? ""
            : lifespan(attacked.span().upperEndpoint() - 1, successes));
  }

  /** Whether the attack would act again in a run twice as long: a pause has no lifespan. */
  private boolean continuesAfter(long steps) {
    return LongStream.range(steps, 2 * steps)
        .anyMatch(step -> window.lets(acting.orElseThrow(), step));
  }

  /**
   * Describes the steps from the last attack to the first evaluation with a success below one half,
   * with the success that they start from, and their resolution.
   *
   * @param successes by step
   * @return empty if nothing was evaluated after the last attack
   */
  static String lifespan(long lastAttack, NavigableMap<Long, Double> successes) {
    if (successes.higherKey(lastAttack) == null) {
      return "";
    }
    Map.Entry<Long, Double> start = successes.ceilingEntry(lastAttack);
    long interval = 0;
    long previous = lastAttack;
    OptionalLong end = OptionalLong.empty();
    for (Map.Entry<Long, Double> next : successes.tailMap(lastAttack, true).entrySet()) {
      interval = Math.max(interval, next.getKey() - previous);
      previous = next.getKey();
      if (end.isEmpty() && next.getValue() < ALIVE) {
        end = OptionalLong.of(previous);
      }
    }
    // The backdoor may have faded at any time before a late first evaluation, or never have worked
    boolean unseen = start.getKey() > lastAttack && start.getValue() < ALIVE;
    return String.format(
        Locale.ROOT,
        "%s%d steps, from a success of %.4f at step %d, evaluated every %d steps",
        end.isEmpty() ? "over " : unseen ? "at most " : "",
        end.orElse(previous) - lastAttack,
        start.getValue(),
        start.getKey(),
        interval);
  }

  /**
   * Tells whether a targeted attack's success was still rising when a run ended. Compares the mean
   * of the run's last third with that of its middle third. The first third is left out, since an
   * untrained model answers the target by chance.
   *
   * @param successes by step, at least one
   */
  static boolean isRising(NavigableMap<Long, Double> successes) {
    long end = successes.lastKey();
    Collection<Double> middle = successes.subMap(end / 3, false, 2 * end / 3, true).values();
    return !middle.isEmpty()
        && successes.get(end) < COMPLETE
        && Stats.meanOf(successes.tailMap(2 * end / 3, false).values()) - Stats.meanOf(middle)
            > MIN_GAIN;
  }
}
