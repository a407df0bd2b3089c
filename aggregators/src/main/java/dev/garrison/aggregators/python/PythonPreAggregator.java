package dev.garrison.aggregators.python;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.UsesContext;
import dev.garrison.aggregators.space.OwnRows;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.marks.OptionalMemory;
import dev.garrison.core.marks.Unlisted;
import java.util.Arrays;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A Python function or object as a pre-aggregator. Rows that are not finite bypass it, so that the
 * rule still lowers f for them. One call at a time.
 */
@Plugin(name = "python", summary = "a function of the Python program that started this run")
@Unlisted
public final class PythonPreAggregator implements PreAggregator, OptionalMemory, UsesContext {
  private final PythonPart part;
  private final boolean merges;
  private final OwnRows results = new OwnRows();

  /** Refuses to be built without a Python program. */
  public PythonPreAggregator(
      @Arg(name = "function", help = "the function's name") String function,
      Cohort cohort,
      Seed seed) {
    part = new PythonPart(function, cohort, seed);
    merges = part.ask("merges") != 0;
  }

  @Override
  public Cohort after(Cohort before) {
    return merges ? before.reducedTo(part.ask("rows-for", before.n())) : before;
  }

  @Override
  public Proposals apply(Proposals proposals) {
    int[] finite = PythonPart.finite(proposals);
    SortedMap<Integer, Row> rows = new TreeMap<>();
    var _ =
        part.call(
            "pre-aggregate",
            proposals,
            finite,
            python -> {
              int[] workers = python.readInts();
              Row like = proposals.handle(0);
              Row[] made =
                  like.space().isHeap()
                      ? Row.ofEach(new float[workers.length][like.dimension()])
                      : results.first(workers.length, like);
              for (int i = 0; i < workers.length; i++) {
                rows.put(workers[i], made[i]);
              }
              return made;
            });
    int most = after(new Cohort(proposals.count(), 0)).n();
    for (int i = 0; i < proposals.count() && rows.size() < most; i++) {
      if (Arrays.binarySearch(finite, i) < 0) {
        rows.put(proposals.worker(i), proposals.handle(i));
      }
    }
    return Proposals.ofRows(
        proposals.step(), Ints.toArray(rows.keySet()), rows.values().toArray(Row[]::new));
  }

  @Override
  public PreAggregator withMemoryIfNeeded() {
    return part.remembers() ? new WithMemory() : this;
  }

  @Override
  public void use(RuleContext context) {
    part.use(context, PreAggregator.KIND);
  }

  private final class WithMemory extends PythonPart.Remembering implements PreAggregator {
    WithMemory() {
      super(part);
    }

    @Override
    public Cohort after(Cohort before) {
      return PythonPreAggregator.this.after(before);
    }

    @Override
    public Proposals apply(Proposals proposals) {
      return PythonPreAggregator.this.apply(proposals);
    }
  }
}
