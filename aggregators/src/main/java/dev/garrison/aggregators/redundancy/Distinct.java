package dev.garrison.aggregators.redundancy;

import com.google.common.collect.ImmutableList;
import dev.garrison.aggregators.Indices;
import dev.garrison.core.Plugin;
import java.util.stream.IntStream;

/** Every worker computes a batch of its own. Immutable, any thread. */
@Plugin(name = "distinct", summary = "every worker computes a batch of its own")
public final class Distinct implements BatchAssignment {
  @Override
  public Copies copies(int workers) {
    return new Copies(
        IntStream.range(0, workers).mapToObj(Indices::of).collect(ImmutableList.toImmutableList()),
        new OneEach(workers, 1));
  }
}
