package dev.garrison.attacks.python;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.AdversaryView;
import dev.garrison.attacks.AggregateWatcher;
import dev.garrison.attacks.AttackCalls;
import dev.garrison.attacks.AttackWindow;
import dev.garrison.attacks.ColludingAttack;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.UserException;
import dev.garrison.core.state.State;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Behind a {@code garrison.Attack} that forges rows from the honest ones. */
final class ServedColluders extends Served {
  private static final String WATCHED = "watched";
  private static final String LEARNT = "learnt";

  private final String name;
  private final Cohort cohort;
  private final AttackWindow window;
  private final ColludingAttack attack;
  private Optional<ServedRule> against = Optional.empty();

  /** The rule's count of steps when the attack last looked, since it may add up what it sees. */
  private long watched;

  /** What the attack's searches have learnt of the rule. */
  private State learnt = new State();

  ServedColluders(
      String name,
      Cohort cohort,
      AttackWindow window,
      Function<ParameterRanges, ColludingAttack> builder) {
    this.name = name;
    this.cohort = cohort;
    this.window = window;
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
    Row[] forged = received.results();
    if (forged.length > 0) {
      withDefence(known -> forge(new AdversaryView(honest, byzantine, cohort, known), forged));
    }
    step++;
    ReceivedRows.answer(python, Ints.toArray(byzantine), forged);
  }

  private void forge(AdversaryView view, Row[] forged) {
    if (!window.isOpenAt(view.honest().step())) {
      AttackWindow.sendHonestMean(view.honest(), forged);
    } else if (view.honest().space().isHeap()) {
      attack.forge(view, Row.valuesOf(forged));
    } else {
      AttackCalls.forge(attack, view, forged);
    }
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
  State state() {
    watch();
    State state = State.ofEach("part", List.of(attack)).putAll(LEARNT, learnt);
    return watched > 0 ? state.putValue(WATCHED, watched) : state;
  }

  @Override
  void restore(State state) {
    watched = state.find(WATCHED, Long.class).orElse(0L);
    learnt = state.under(LEARNT);
    state.loadIntoEach("part", List.of(attack));
  }
}
