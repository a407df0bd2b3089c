package dev.garrison.aggregators.python;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RowRule;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.UsesContext;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.marks.OptionalMemory;
import dev.garrison.core.marks.Unlisted;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * A Python function or object as a rule. Like a bundled rule, it leaves out rows that are not
 * finite, and lowers f by one for each. One call at a time. Cost: up to three copies of the rows,
 * and the function.
 */
@Plugin(name = "python", summary = "a function of the Python program that started this run")
@Unlisted
public final class PythonRule implements RowRule, OptionalMemory, UsesContext {
  private final PythonPart part;

  /** Refuses to be built without a Python program. */
  public PythonRule(
      @Arg(name = "function", help = "the function's name") String function,
      Cohort cohort,
      Seed seed) {
    part = new PythonPart(function, cohort, seed);
  }

  @Override
  public void aggregate(Proposals proposals, Row out) {
    proposals.checkOutput(out);
    int[] finite = PythonPart.finite(proposals);
    IntStream.range(0, proposals.count())
        .filter(i -> Arrays.binarySearch(finite, i) < 0)
        .forEach(proposals::exclude);
    var _ = part.call("rule", proposals, finite, _ -> new Row[] {out});
  }

  @Override
  public Aggregator withMemoryIfNeeded() {
    return part.remembers() ? new WithMemory() : this;
  }

  @Override
  public void use(RuleContext context) {
    part.use(context, Aggregator.KIND);
  }

  private final class WithMemory extends PythonPart.Remembering implements RowRule {
    WithMemory() {
      super(part);
    }

    @Override
    public void aggregate(Proposals proposals, Row out) {
      PythonRule.this.aggregate(proposals, out);
    }
  }
}
