package dev.garrison.compare.advise;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import dev.garrison.cluster.attack.HostileClients;
import dev.garrison.cluster.attack.LocalAttacks;
import dev.garrison.compare.options.StandardAttacks;
import dev.garrison.compare.triggers.TriggerProbe;
import dev.garrison.compare.triggers.TriggerSpace;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.python.PythonExperiment;
import dev.garrison.experiments.schema.Label;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.config.TriggerFamily;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Chooses the backdoor of a race. One that fails against the average would flatter every defence.
 */
final class Backdoors {
  /** The least gain over the baseline at which a backdoor has worked. */
  static final double WORKS = 0.1;

  /** A clean model may answer one class for the trigger anyway, but not two. */
  private static final int TARGETS = 2;

  private final AdviceOptions options;
  private final PluginRegistry registry;

  /** The backdoors with the user's own trigger, or else the labels of the triggers' families. */
  private final List<String> choices = new ArrayList<>();

  /** Present if clean runs choose the triggers. */
  private Optional<TriggerSpace> space = Optional.empty();

  private List<String> attacks = List.of();
  private String verdict = "";

  /** How the user gives a trigger. */
  private final String ownTrigger;

  /** Takes the user's trigger, or else has each clean run choose some, as the red team does. */
  Backdoors(AdviceOptions options, PluginRegistry registry, RunConfig config, Experiment data) {
    this.options = options;
    this.registry = registry;
    ownTrigger = data instanceof PythonExperiment ? "trigger=FUNCTION" : "--backdoor";
    int f = config.population().declared();
    if (data.test().access() == ExampleAccess.ABSENT
        && (options.backdoor().isPresent() || options.maxSuccess().isPresent())) {
      throw Flags.TEST_DATA.refusal(
          "missing; a backdoor's success is measured on the server's examples");
    }
    try {
      List<PluginSpec> own = usersBackdoors(data);
      for (PluginSpec spec : own) {
        LocalAttacks.check(registry, spec, data, f);
        choices.add(spec.toString());
      }
      if (own.isEmpty()) {
        space = Optional.of(new TriggerSpace(registry, config, data));
        space.get().withPlainForms().stream()
            .map(TriggerFamily::label)
            .filter(label -> TriggerFamily.find(registry, label).isPresent())
            .forEach(choices::add);
      }
    } catch (UserException e) {
      if (options.backdoor().isPresent()) {
        throw e.inOption("backdoor");
      }
      giveUp(e.getMessage());
    }
    if (choices.isEmpty() && HostileClients.isGiven(config.experiment())) {
      throw HostileClients.refusal("advise uses it only for a backdoor; give trigger=FUNCTION");
    }
  }

  private List<PluginSpec> usersBackdoors(Experiment data) {
    if (options.backdoor().isEmpty()
        && data instanceof PythonExperiment python
        && python.hasTrigger()
        && data.schema().label() instanceof Label.Classes classes) {
      return classes.names().stream()
          .limit(TARGETS)
          .map(target -> PluginSpec.of("backdoor").set("target", target))
          .toList();
    }
    return options.backdoor().stream().toList();
  }

  private void giveUp(String reason) {
    if (options.maxSuccess().isPresent()) {
      throw UserException.option(
          "max-attack-success", reason + "; it needs a --backdoor that works, or more steps");
    }
    verdict = "No backdoor was tested: " + reason + ".";
  }

  /** Tries the choices against the average, and keeps them for the race if one works. */
  void choose(Race.Track track, StopSignal stop) throws IOException {
    if (choices.isEmpty()) {
      return;
    }
    Map<Heat, Heat.Score> scores =
        track.make(
            "trying the backdoor",
            Stream.concat(Stream.of(Heat.NONE), choices.stream())
                .map(this::againstAverage)
                .toList());
    if (stop.isAsked()) {
      return;
    }
    TriggerProbe.Result clean = probed(scores, againstAverage(Heat.NONE));
    ToDoubleFunction<String> success =
        choice ->
            Optional.ofNullable(scores.get(againstAverage(choice)))
                .map(Heat.Score::success)
                .orElse(Double.NaN);
    ToDoubleFunction<String> gain =
        choice -> success.applyAsDouble(choice) - clean.baseline(choice);
    Optional<String> best =
        choices.stream()
            .filter(choice -> !Double.isNaN(gain.applyAsDouble(choice)))
            .max(Comparator.comparingDouble(gain));
    String found =
        best.map(choice ->
                String.format(
                    Locale.ROOT,
                    "against the average, %s reaches %.1f%% from a baseline of %.1f%%",
                    resolve(choice, clean),
                    100 * success.applyAsDouble(choice),
                    100 * clean.baseline(choice)))
            .orElse("its trial against the average gave no rate within the budget");
    verdict = "The backdoor works: " + found + ".";
    if (best.isEmpty() || gain.applyAsDouble(best.get()) < WORKS) {
      giveUp(found);
    } else {
      attacks = space.isPresent() ? choices : withHiddenForm(best.get());
    }
    if (space.isPresent()) {
      verdict += " Each clean run chooses its triggers; give " + ownTrigger + " to test your own.";
    }
  }

  private Heat againstAverage(String attack) {
    return new Heat(Candidate.AVERAGE, attack, options.firstSeed());
  }

  private List<String> withHiddenForm(String plain) {
    String name = StandardAttacks.BACKDOOR;
    return StandardAttacks.obstacle(registry, name, RunConfig.hasOneServer(options.training()))
            .isPresent()
        ? List.of(plain)
        : List.of(
            StandardAttacks.withTriggerOf(name, PluginSpec.parse(plain))
                .set("persist", "true")
                .toString(),
            plain);
  }

  /** The backdoors of the race, after {@link #choose}. */
  List<String> attacks() {
    return attacks;
  }

  /**
   * Makes the clean runs before the others, since they give the backdoors' triggers and baselines.
   *
   * @param share of the remaining time that each of the two batches may take
   */
  Race.Track track(BudgetedRuns runs, Function<Heat, OptionValues> trial, double share) {
    return (title, heats) -> {
      Map<Heat, Heat.Score> scores =
          new HashMap<>(
              runs.make(
                  title + ", clean",
                  Maps.toMap(
                      Iterables.filter(heats, Heat::isClean),
                      clean -> probe(clean, heats).addTo(trial.apply(clean))),
                  share));
      ImmutableMap.Builder<Heat, OptionValues> attacked = ImmutableMap.builder();
      for (Heat heat : heats) {
        if (!heat.isClean() && (!isBackdoor(heat) || scores.containsKey(heat.under(Heat.NONE)))) {
          attacked.put(heat, trial.apply(heat.under(resolve(heat.attack(), probed(scores, heat)))));
        }
      }
      scores.putAll(runs.make(title, attacked.buildOrThrow(), share));
      return scores;
    };
  }

  private boolean isBackdoor(Heat heat) {
    return choices.contains(heat.attack()) || attacks.contains(heat.attack());
  }

  private TriggerProbe probe(Heat clean, List<Heat> heats) {
    return new TriggerProbe(
        heats.stream()
            .filter(heat -> isBackdoor(heat) && heat.under(Heat.NONE).equals(clean))
            .map(Heat::attack)
            .toList(),
        true);
  }

  private static TriggerProbe.Result probed(Map<Heat, Heat.Score> scores, Heat heat) {
    return Optional.ofNullable(scores.get(heat.under(Heat.NONE)))
        .map(Heat.Score::probed)
        .orElse(TriggerProbe.Result.NONE);
  }

  private String resolve(String attack, TriggerProbe.Result clean) {
    return TriggerFamily.find(registry, attack)
        .map(family -> space.orElseThrow().attack(family, clean))
        .orElse(attack);
  }

  /** A sentence on what {@link #choose} found. */
  String verdict() {
    return verdict;
  }
}
