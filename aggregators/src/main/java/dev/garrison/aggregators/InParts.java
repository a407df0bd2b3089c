package dev.garrison.aggregators;

import com.google.common.collect.Iterables;
import dev.garrison.aggregators.algorithms.RowGroups;
import dev.garrison.aggregators.kernels.RowMeans;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.Stateful;
import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.util.ArrayList;
import java.util.List;

/**
 * Divides the rows at random, applies a rule to each part, and takes the mean of the results.
 *
 * <p>Shapes: n rows of length d in, one vector out. Formula: the rows are shuffled, afresh at every
 * step, into p parts of ⌊n/p⌋ or ⌈n/p⌉ rows. The output is the mean of the inner rule's results.
 * Requirement: the inner rule's, for ⌊n/p⌋ rows, f of them Byzantine: all f may be in one part.
 *
 * <p>Guarantee: each part's result has the inner rule's guarantee for that part's rows.
 *
 * <p>Inputs are not modified. One call at a time. Cost: that of the inner rule, p times on n/p
 * rows: of its n² distances, 1/p are left.
 *
 * <p>Paper: Rajput, Wang, Charles, Papailiopoulos 2019, DETOX, which divides into two parts for
 * Multi-Krum and Bulyan.
 */
@Plugin(
    name = "in-parts",
    summary = "the mean of what another rule gives for each of a few random parts of the proposals",
    paper = "Rajput et al. 2019, DETOX, NeurIPS")
public final class InParts implements Aggregator, TypedStateful {
  private final List<Aggregator> rules = new ArrayList<>();
  private final Seed seed;
  private float[][] results = {};

  /**
   * @param parts p, at least 1
   * @param rule the inner rule
   * @param cohort of all rows
   * @param seed of the shuffles
   * @param registry finds the inner rule
   */
  public InParts(
      @Arg(name = "rule", value = "multi-krum", help = "rule for each part") PluginSpec rule,
      @Arg(name = "parts", value = "2", min = 1, help = "number of parts") int parts,
      Cohort cohort,
      Seed seed,
      PluginRegistry registry) {
    this.seed = seed;
    int smallest = cohort.n() / parts;
    if (smallest == 0) {
      throw new IllegalArgumentException(
          "in-parts: needs n >= parts, got n=%d, parts=%d".formatted(cohort.n(), parts));
    }
    String origin =
        ("with rule:%s and parts:%d, a part has %d of the %d proposals and may have all f;"
                + " take more workers, fewer parts or another rule")
            .formatted(rule.name(), parts, smallest, cohort.n());
    for (int part = 0; part < parts; part++) {
      RuleContext context =
          RuleContext.of(registry, cohort.reducedTo(smallest), seed.derive("part", part));
      rules.add(InnerRule.create("in-parts", rule, context, origin));
    }
  }

  @Override
  public void aggregate(Proposals proposals, float[] out) {
    proposals.checkOutput(out);
    int parts = rules.size();
    if (proposals.count() < parts) {
      throw new NotEnoughProposalsException(
          "in-parts: needs at least %d proposals, got %d".formatted(parts, proposals.count()));
    }
    int[][] groups =
        RowGroups.shuffled(proposals.count(), seed.derive("in-parts", proposals.step()), parts);
    if (results.length == 0 || results[0].length != out.length) {
      results = new float[parts][out.length];
    }
    for (int part = 0; part < parts; part++) {
      InnerRule.aggregate(proposals, groups[part], rules.get(part), results[part]);
    }
    RowMeans.mean(results, out);
  }

  @Override
  public State save() {
    return State.ofEach("part", rules);
  }

  @Override
  public long keptVectors(int workers) {
    // The parts are drawn anew at each step, so each rule may come to hear every worker
    return rules.stream()
        .mapToLong(rule -> rule instanceof Stateful stateful ? stateful.keptVectors(workers) : 0)
        .sum();
  }

  @Override
  public void load(State state) {
    state.loadIntoEach("part", rules);
  }

  @Override
  public void forget(int worker) {
    Iterables.filter(rules, Stateful.class).forEach(rule -> rule.forget(worker));
  }
}
