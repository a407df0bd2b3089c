package dev.garrison.runner.training;

import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeRangeSet;
import dev.garrison.attacks.AttackTarget;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.results.records.EvaluationLine;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.runner.config.Participation;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.AttackNotes;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.RunOption;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.RunRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** Follows a run's targeted attack: the steps at which it acts, and its success. Any thread. */
final class AttackTracker {
  private final Optional<AttackTarget> acting;
  private final Optional<AttackTarget> measured;
  private final Set<Integer> attackers;

  /** Empty unless the workers' steps are those of the run. */
  private final Optional<Participation> participation;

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
    attackers = first.isPresent() ? config.population().byzantine() : config.population().local();
    measured =
        Flags.MEASURE_ATTACK
            .find(config.options())
            .map(spec -> asked(parts, spec))
            .or(() -> acting);
    participation =
        acting
            .filter(attack -> config.isServed() && config.arrivals().isEmpty())
            .map(attack -> Participation.of(config));
  }

  private static Optional<AttackTarget> targeted(
      TrainerParts parts, RunOption<?> option, PluginSpec spec) {
    return RunRules.inOption(option.name(), () -> LocalAttacks.isTargeted(parts.registry(), spec))
        ? Optional.of((AttackTarget) parts.attack(option.name(), spec))
        : Optional.empty();
  }

  private static AttackTarget asked(TrainerParts parts, PluginSpec spec) {
    if (parts.experiment().test().access() == ExampleAccess.ABSENT) {
      throw Flags.MEASURE_ATTACK.refusal("needs examples on the server; give --test-data");
    }
    return targeted(parts, Flags.MEASURE_ATTACK, spec)
        .orElseThrow(
            () ->
                Flags.MEASURE_ATTACK.refusal(
                    spec.name()
                        + " has no target; name an attack like backdoor or targeted-label-flip"));
  }

  /** The attack whose success the evaluations report. */
  Optional<AttackTarget> measured() {
    return measured;
  }

  /** Receives every step, including those before a resume. */
  synchronized void step(StepMetrics row) {
    long number = row.step() - 1;
    if (participation.isEmpty() || row.skipped() || !acting.orElseThrow().actsAt(number)) {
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
    if (participation.isPresent()
        && attacked.isEmpty()
        && !remarks.contains(AttackNotes.NEVER_ACTED)) {
      remarks.add(AttackNotes.NEVER_ACTED);
    }
    if (measured.isPresent() && successes.isEmpty()) {
      remarks.add("success is undefined: the attack aims at no test example here");
    }
    if (acting.isPresent()
        && !successes.isEmpty()
        && !remarks.contains(AttackNotes.NEVER_ACTED)
        && continuesAfter(successes.lastKey())
        && SuccessTrend.isRising(successes)) {
      remarks.add(SuccessTrend.RISING);
    }
    return new AttackNotes(
        remarks,
        attacked.asRanges().stream()
            .map(range -> new AttackNotes.Steps(range.lowerEndpoint(), range.upperEndpoint() - 1))
            .toList(),
        attacked.isEmpty() || successes.isEmpty() || continuesAfter(successes.lastKey())
            ? ""
            : Lifespan.describe(attacked.span().upperEndpoint() - 1, successes));
  }

  /** Whether the attack would act again in a run twice as long: a pause has no lifespan. */
  private boolean continuesAfter(long steps) {
    return LongStream.range(steps, 2 * steps).anyMatch(acting.orElseThrow()::actsAt);
  }
}
