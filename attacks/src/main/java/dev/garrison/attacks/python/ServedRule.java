package dev.garrison.attacks.python;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Pipeline;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleCalls;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.Rules;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.attacks.AggregateWatcher;
import dev.garrison.attacks.KnownDefence;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.core.state.State;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Behind {@code garrison.Rule}. */
final class ServedRule extends Served {
  private final Supplier<Aggregator> builder;
  private final Aggregator rule;
  private KnownDefence known;
  private final OwnRows aggregate = new OwnRows();
  private Optional<Row> latest = Optional.empty();

  ServedRule(String spec, RuleContext context) {
    String last = PluginSpec.parse(spec.strip().replaceAll("(?s).*\\s", "")).name();
    PluginRegistry registry = context.get(PluginRegistry.class);
    if (registry.knows(PreAggregator.KIND, last) && !registry.knows(Aggregator.KIND, last)) {
      throw new UserException(last + " is a pre-aggregator")
          .withRemedy(
              "put a rule behind it, like \"" + last + " median\", or use garrison.PreAggregator");
    }
    builder = () -> Rules.of(spec, context.withRanges(received));
    rule = builder.get();
  }

  /** Answers with the excluded workers and the aggregate. */
  @Override
  synchronized void call(PythonConnection python) throws IOException {
    latest = Optional.empty();
    Proposals proposals = received.read(python, step, 1);
    step++;
    Row out = received.results()[0];
    if (out.space().isHeap()) {
      rule.aggregate(proposals, out.values());
    } else {
      // An attack may ask for it after this call
      out = aggregate.get(0, out);
      RuleCalls.aggregate(rule, proposals, out);
    }
    latest = Optional.of(out);
    ReceivedRows.answer(python, proposals.excludedWorkers(), out);
  }

  /** Lets an attack try rows of these layers, which changes no memory of the rule. */
  synchronized void rehearse(ReceivedRows rows, Consumer<KnownDefence> attack) {
    received.useLayersOf(rows);
    if (known == null) {
      known = new KnownDefence(withoutLedgers(rule), () -> withoutLedgers(builder.get()));
    }
    attack.accept(known);
  }

  private static Aggregator withoutLedgers(Aggregator rule) {
    return rule instanceof Pipeline all ? all.withoutLedgers() : rule;
  }

  /**
   * Shows an attack the aggregate of the latest step, if that had one and is new to it.
   *
   * @param seen what this returned the last time
   */
  synchronized long show(AggregateWatcher watcher, long seen) {
    if (seen != step) {
      latest.ifPresent(watcher::applied);
    }
    return step;
  }

  @Override
  State state() {
    return State.ofEach("part", Pipeline.statefulParts(rule));
  }

  @Override
  void restore(State state) {
    state.loadIntoEach("part", Pipeline.statefulParts(rule));
  }
}
