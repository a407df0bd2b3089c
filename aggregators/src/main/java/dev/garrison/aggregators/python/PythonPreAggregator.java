package dev.garrison.aggregators.python;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Cohort;
import dev.garrison.aggregators.PreAggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.UsesContext;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.core.Seed;
import dev.garrison.core.marks.OptionalMemory;
import dev.garrison.core.marks.Unlisted;
import java.io.IOException;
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
    SortedMap<Integer, float[]> rows =
        part.call(
            "pre-aggregate", proposals, finite, python -> read(python, proposals.dimension()));
    int most = after(new Cohort(proposals.count(), 0)).n();
    for (int i = 0; i < proposals.count() && rows.size() < most; i++) {
      if (Arrays.binarySearch(finite, i) < 0) {
        rows.put(proposals.worker(i), proposals.row(i));
      }
    }
    return new Proposals(
        proposals.step(), Ints.toArray(rows.keySet()), rows.values().toArray(float[][]::new));
  }

  private SortedMap<Integer, float[]> read(PythonConnection python, int dimension)
      throws IOException {
    int[] workers = python.readInts();
    float[][] rows = new float[workers.length][dimension];
    part.memory.receive(python, rows);
    SortedMap<Integer, float[]> byWorker = new TreeMap<>();
    for (int i = 0; i < workers.length; i++) {
      byWorker.put(workers[i], rows[i]);
    }
    return byWorker;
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
