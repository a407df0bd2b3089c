package dev.garrison.runner.config;

import com.google.common.collect.ContiguousSet;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.RunOption;
import java.util.Optional;
import java.util.Set;

/**
 * Client sampling as in papers on backdoors, where each attacked step has a fixed number of the
 * attackers. Other steps are drawn as without an attack. Immutable.
 *
 * @param count the number of attackers in an attacked step
 */
record PlacedAttackers(DrawnWorkers drawn, Set<Integer> attackers, int count, AttackWindow window)
    implements Participation {
  private static final Set<String> WINDOW = Set.of("first", "last", "every");

  /** Returns the plain draws unless the run asks for this protocol and has attackers. */
  static Participation around(DrawnWorkers drawn, RunConfig config) {
    RunOption<Integer> option = Flags.SAMPLED_ATTACKERS;
    if (config.rounds().sampledAttackers().isEmpty() || drawn.participants() == drawn.workers()) {
      return drawn;
    }
    if (config.placement() == Placement.ANEW) {
      throw option.refusal("needs fixed attackers; leave out --byzantine-placement anew");
    }
    WorkerRoles roles = config.population();
    Set<Integer> attackers = config.attack().isPresent() ? roles.byzantine() : roles.local();
    Optional<PluginSpec> attack = config.attack().or(config::localAttack);
    if (attack.isEmpty() || attackers.isEmpty()) {
      return drawn;
    }
    int count = config.rounds().sampledAttackers().orElseThrow();
    int least = Math.max(1, drawn.participants() - (drawn.workers() - attackers.size()));
    int most = Math.min(attackers.size(), drawn.participants() - 1);
    if (count < least || count > most) {
      throw option.expected(
          "%d to %d, for %d attackers and samples of %d with an honest worker"
              .formatted(least, most, attackers.size(), drawn.participants()),
          count);
    }
    PluginSpec spec = attack.get();
    PluginSpec steps = spec.without(Sets.difference(spec.args().keySet(), WINDOW));
    return new PlacedAttackers(drawn, attackers, count, steps.bind(AttackWindow.class));
  }

  @Override
  public int workers() {
    return drawn.workers();
  }

  @Override
  public long steps(long takenPart) {
    return drawn.steps(takenPart);
  }

  @Override
  public Optional<ImmutableSet<Integer>> at(long step) {
    if (!window.isOpenAt(step)) {
      return drawn.at(step);
    }
    Seed seed = drawn.seed().derive("placed-attackers", step);
    Set<Integer> others = Sets.difference(ContiguousSet.closedOpen(0, workers()), attackers);
    Set<Integer> placed = WorkerRoles.draw(workers(), count, others, seed.derive("attackers"));
    Set<Integer> honest =
        WorkerRoles.draw(workers(), drawn.participants() - count, attackers, seed.derive("honest"));
    return Optional.of(ImmutableSortedSet.copyOf(Sets.union(placed, honest)));
  }
}
