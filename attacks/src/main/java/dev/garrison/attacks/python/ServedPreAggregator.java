package dev.garrison.attacks.python;

import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RowsNeeded;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.python.PythonConnection;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.state.State;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** Behind {@code garrison.PreAggregator}. */
final class ServedPreAggregator extends Served {
  private final List<PreAggregator> chain;

  ServedPreAggregator(String spec, RuleContext context) {
    chain =
        context
            .withRanges(received)
            .with(RowsNeeded.class, () -> 1)
            .preAggregators(
                Arrays.stream(spec.strip().split("\\s+", -1)).map(PluginSpec::parse).toList());
  }

  /** Answers with the workers of the resulting rows, and those rows. */
  @Override
  synchronized void call(PythonConnection python) throws IOException {
    Proposals rows = received.read(python, step, 0);
    step++;
    for (PreAggregator part : chain) {
      rows = part.apply(rows);
    }
    int[] workers = IntStream.range(0, rows.count()).map(rows::worker).toArray();
    ReceivedRows.answer(python, workers, rows.handles());
  }

  @Override
  State state() {
    return State.ofEach("part", chain);
  }

  @Override
  void restore(State state) {
    state.loadIntoEach("part", chain);
  }
}
