package dev.garrison.runner.scenarios;

import dev.garrison.aggregators.KeepsWeights;
import dev.garrison.aggregators.NeedsDenseRows;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.core.Plugin;

/** A user's pre-aggregator that declares its needs. */
@Plugin(name = "own-dense-step", summary = "passes the rows on")
@NeedsDenseRows
@KeepsWeights
public final class OwnDenseStep implements PreAggregator {
  @Override
  public Proposals apply(Proposals proposals) {
    return proposals;
  }
}
