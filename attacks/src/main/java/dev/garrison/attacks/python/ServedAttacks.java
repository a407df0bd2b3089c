package dev.garrison.attacks.python;

import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.attacks.Attack;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.LocalAttack;
import dev.garrison.attacks.NeighbourhoodAttack;
import dev.garrison.core.Bindings;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginDescription;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Builds the attacks that need nothing but rows, and refuses the others with the reason. */
final class ServedAttacks {
  private static final String IN_A_RUN = "run it with garrison.simulate";

  /** Has no files of its own to close. */
  private static final PluginRegistry BUNDLED =
      PluginRegistry.load(List.of(Attack.KIND), List.of());

  private ServedAttacks() {}

  /** The seeds derive from the context's as they do in a run. */
  static Served create(String text, RuleContext context) {
    PluginSpec spec = PluginSpec.parse(text);
    PluginDescription plugin = describe(spec.name());
    Class<?> type = plugin.type();
    Seed run = context.get(Seed.class);
    AttackWindow window = AttackWindow.of(BUNDLED, spec);
    if (PythonForger.class.isAssignableFrom(type)) {
      String name = spec.args().getOrDefault("name", "");
      return new ServedColluders(
          name,
          context.cohort(),
          window,
          layers -> new PythonForger(name, run.derive("attack"), Optional.empty()));
    }
    String trainer =
        NeighbourhoodAttack.class.isAssignableFrom(type) ? " and trainer=\"peer-to-peer\"" : "";
    if (!RowAttacks.check(BUNDLED, spec, IN_A_RUN + trainer)) {
      Bindings seeded = Bindings.none().with(Seed.class, run.derive("attack"));
      return new ServedColluders(
          spec.name(),
          context.cohort(),
          window,
          layers ->
              (ColludingAttack)
                  BUNDLED.create(Attack.KIND, spec, seeded.with(ParameterRanges.class, layers)));
    }
    Cohort cohort = context.cohort();
    return new ServedLocalAttack(
        window,
        IntStream.range(cohort.n() - cohort.f(), cohort.n())
            .mapToObj(id -> local(spec, run.derive("worker", id).derive("attack", 0)))
            .toList());
  }

  /** The refusal of an unknown name does not offer the attacks that need a model. */
  private static PluginDescription describe(String name) {
    try {
      return BUNDLED.describe(Attack.KIND, name);
    } catch (UserException e) {
      String offered =
          BUNDLED.list(Attack.KIND).stream()
              .filter(plugin -> !RowAttacks.needsModel(plugin))
              .map(PluginDescription::name)
              .collect(Collectors.joining(", "));
      throw new UserException(e.getMessage().replaceFirst("(?<=available: ).*", offered), e);
    }
  }

  private static LocalAttack local(PluginSpec spec, Seed seed) {
    return (LocalAttack) BUNDLED.create(Attack.KIND, spec, Bindings.none().with(Seed.class, seed));
  }
}
