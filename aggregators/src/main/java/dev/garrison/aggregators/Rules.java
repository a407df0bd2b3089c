package dev.garrison.aggregators;

import com.google.common.base.Suppliers;
import dev.garrison.core.Bindings;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Builds rules by the names of the command line: {@code Rules.of("multi-krum,m:5", 11,
 * 2).aggregate(rows)}. Arguments that are left out have their defaults, and all workers weigh the
 * same. Rules that need a model or trusted workers are built by their constructors. Any thread; a
 * rule itself takes one call at a time.
 */
public final class Rules {
  /** Has no files of its own to close. */
  private static final Supplier<PluginRegistry> BUNDLED =
      Suppliers.memoize(
          () -> PluginRegistry.load(List.of(Aggregator.KIND, PreAggregator.KIND), List.of()));

  private Rules() {}

  /**
   * A rule for n workers, of which up to f are Byzantine.
   *
   * @param spec a rule, behind its pre-aggregators if it has any: {@code "nnm trimmed-mean"}
   * @throws UserException for an unknown name, a wrong argument, or an n that is too small for f
   * @throws IllegalArgumentException unless n ≥ 1 and 0 ≤ f ≤ n
   */
  public static Aggregator of(String spec, int n, int f) {
    return of(spec, n, f, 0);
  }

  /**
   * As {@link #of(String, int, int)}, for a class of Garrison's or your own, with arguments like
   * {@code "m:5"}.
   */
  public static <T extends Aggregator> T of(Class<T> rule, int n, int f, String... arguments) {
    return rule.cast(
        BUNDLED
            .get()
            .create(
                Aggregator.KIND,
                PluginSpec.of(rule.getName()).with(List.of(arguments)),
                bindings(new Cohort(n, f), new Seed(0).derive("aggregator"))));
  }

  /** As {@link #of(String, int, int)}, with the seed of its random choices. */
  public static Aggregator of(String spec, int n, int f, long seed) {
    String[] parts = spec.strip().split("\\s+", -1);
    List<PreAggregator> before = new ArrayList<>();
    Cohort cohort = new Cohort(n, f);
    for (int k = 0; k < parts.length - 1; k++) {
      before.add(
          BUNDLED
              .get()
              .create(
                  PreAggregator.KIND,
                  PluginSpec.parse(parts[k]),
                  bindings(cohort, new Seed(seed).derive("pre-aggregator" + k))));
      cohort = before.get(k).after(cohort);
    }
    Aggregator rule =
        BUNDLED
            .get()
            .create(
                Aggregator.KIND,
                PluginSpec.parse(parts[parts.length - 1]),
                bindings(cohort, new Seed(seed).derive("aggregator")));
    return before.isEmpty() ? rule : new Pipeline(before, rule);
  }

  private static Bindings bindings(Cohort cohort, Seed seed) {
    return Bindings.none()
        .with(Cohort.class, cohort)
        .with(Seed.class, seed)
        .with(Weights.class, Weights.equal())
        .with(ParameterRanges.class, ParameterRanges.whole())
        .with(PluginRegistry.class, BUNDLED.get());
  }
}
