package dev.garrison.attacks.python;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.AggregateWatcher;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.StateNames;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Behind a {@code garrison.Attack} that forges rows from the honest ones. */
final class ServedColluders extends Served {
  private static final String WATCHED = "watched";
  private static final String LEARNT = "learnt";

  private final String name;
  private final Cohort cohort;
  private final ColludingAttack attack;
  private Optional<ServedRule> against = Optional.empty();

  /** The rule's count of steps when the attack last looked, since it may add up what it sees. */
  private long watched;

  /** What the attack's searches have learnt of the rule. */
  private Map<String, float[]> learnt = Map.of();

  ServedColluders(String name, Cohort cohort, Function<ParameterRanges, ColludingAttack> builder) {
    this.name = name;
    this.cohort = cohort;
    attack = builder.apply(received);
  }

  synchronized void aimAt(ServedRule rule) {
    against = Optional.of(rule);
  }

  /** Reads the Byzantine workers and the honest rows, and answers with the forged ones. */
  @Override
  synchronized void call(PythonConnection python) throws IOException {
    ImmutableSortedSet<Integer> byzantine =
        ImmutableSortedSet.copyOf(Ints.asList(python.readInts()));
    Proposals honest = received.read(python, step, byzantine.size());
    float[][] forged = received.results();
    if (forged.length > 0) {
      withDefence(
          known -> attack.forge(new AdversaryView(honest, byzantine, cohort, known), forged));
    }
    step++;
    python.writeText(PythonConnection.OK);
    python.writeRows(forged);
  }

  private void withDefence(Consumer<KnownDefence> forging) {
    if (against.isPresent()) {
      watch();
      against
          .get()
          .rehearse(
              received,
              known -> {
                // Other attacks may search against the same rule
                known.restoreLearnt(learnt);
                forging.accept(known);
                learnt = known.learnt();
              });
      return;
    }
    KnownDefence unknown =
        new KnownDefence((rows, out) -> {
          throw needsRule();
        });
    forging.accept(unknown);
    // An attack that only looks at the rule's kind remarks on one that it does not know
    boolean mustWatch = attack instanceof AggregateWatcher && !(attack instanceof PythonForger);
    if (mustWatch || !unknown.remarks().isEmpty()) {
      throw needsRule();
    }
  }

  private UserException needsRule() {
    return new UserException(name + ": adapts to the rule that it attacks; give against=rule");
  }

  private void watch() {
    if (attack instanceof AggregateWatcher watcher) {
      against.ifPresent(rule -> watched = rule.show(watcher, watched));
    }
  }

  @Override
  Map<String, float[]> state() {
    watch();
    Map<String, float[]> state = StateNames.statesOf("part", List.of(attack));
    state.putAll(StateNames.prefix(LEARNT, learnt));
    if (watched > 0) {
      state.put(WATCHED, new float[] {watched});
    }
    return state;
  }

  @Override
  void restore(Map<String, float[]> state) {
    watched = (long) state.getOrDefault(WATCHED, new float[1])[0];
    learnt = StateNames.unprefix(LEARNT, state);
    StateNames.restoreAll("part", List.of(attack), state);
  }
}
