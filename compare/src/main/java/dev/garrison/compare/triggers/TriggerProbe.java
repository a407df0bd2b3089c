package dev.garrison.compare.triggers;

import com.google.common.base.Suppliers;
import dev.garrison.attacks.AttackTarget;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredJson;
import dev.garrison.runner.config.TriggerFamily;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.training.ProbedModel;
import dev.garrison.runner.training.Training;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * What a clean run of a batch is asked about its final model. The question travels among the run's
 * options, and the answer lies in its temporary folder, so the run may be made on any machine.
 *
 * @param attacks targeted attacks whose baselines are wanted, or labels of a {@link TriggerFamily}
 * @param validation whether the baselines are those on held-out examples
 */
public record TriggerProbe(List<String> attacks, boolean validation) {
  private static final String OPTION = "trigger-probe";
  private static final String FILE = "triggers.json";

  private static final StoredJson<Result> ANSWERS =
      new StoredJson<>(Result.class, null, Json.COMPACT, "make the run again");

  /**
   * The answer, by the names in the question. It is empty if the run diverged.
   *
   * @param chosen each family's attack with its arguments
   * @param baselines the success without an attack, where it is defined
   * @param ceilings the greatest possible success against an ensemble
   */
  public record Result(
      Map<String, String> chosen, Map<String, Double> baselines, Map<String, Double> ceilings) {
    /** That of a run that was asked nothing. */
    public static final Result NONE = new Result(Map.of(), Map.of(), Map.of());

    /** Reads that of a finished run. */
    public static Result read(Path folder) {
      return ANSWERS.find(folder.resolve(FILE)).orElse(NONE);
    }

    /** NaN if it is not defined. */
    public double baseline(String attack) {
      return baselines.getOrDefault(attack, Double.NaN);
    }
  }

  /** A run's options with this question. */
  public OptionValues addTo(OptionValues run) {
    return attacks.isEmpty() ? run : run.with(OPTION, Json.COMPACT.text(this));
  }

  /** The question among a run's options. */
  public static Optional<TriggerProbe> in(OptionValues run) {
    return run.text(OPTION).map(text -> Json.parse(text, TriggerProbe.class));
  }

  /** The options that are meant for the runner. */
  public static OptionValues removeFrom(OptionValues run) {
    return run.without(Set.of(OPTION));
  }

  /**
   * Writes the answer of a finished training into its folder.
   *
   * @throws java.util.concurrent.CancellationException if the run is asked to stop meanwhile
   */
  public void answer(Training training, Path folder) throws IOException {
    Result result = new Result(new LinkedHashMap<>(), new LinkedHashMap<>(), new LinkedHashMap<>());
    try (ProbedModel model = training.probedModel()) {
      TrainerParts parts = model.parts();
      Supplier<Map<TriggerFamily, PluginSpec>> choice =
          Suppliers.memoize(() ->
              new TriggerSearch(
                      new TriggerSpace(parts.registry(), parts.config(), parts.experiment()), model)
                  .choose());
      for (String attack : attacks) {
        Optional<TriggerFamily> family = TriggerFamily.find(parts.registry(), attack);
        if (family.isPresent() && !choice.get().containsKey(family.get().searched())) {
          continue;
        }
        PluginSpec spec =
            family
                .map(found -> TriggerSpace.planted(found, choice.get().get(found.searched())))
                .orElseGet(() -> PluginSpec.parse(attack));
        family.ifPresent(any -> result.chosen.put(attack, spec.toString()));
        AttackTarget aim = (AttackTarget) parts.attack(Flags.MEASURE_ATTACK.name(), spec);
        model.success(aim, validation).ifPresent(rate -> result.baselines.put(attack, rate));
        model.ceiling(aim, validation).ifPresent(rate -> result.ceilings.put(attack, rate));
      }
    }
    ANSWERS.write(folder.resolve(FILE), result);
  }
}
