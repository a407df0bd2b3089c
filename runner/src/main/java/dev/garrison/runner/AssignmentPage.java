package dev.garrison.runner;

import com.google.common.math.BigIntegerMath;
import dev.garrison.aggregators.Indices;
import dev.garrison.aggregators.redundancy.BatchAssignment;
import dev.garrison.aggregators.redundancy.Copies;
import dev.garrison.core.Bindings;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.Flags;
import java.util.Locale;
import java.util.stream.Collectors;

/** The text of {@code --describe-assignment}. */
final class AssignmentPage {
  private AssignmentPage() {}

  /**
   * Which worker computes which batches, and how many batches colluding workers can own.
   *
   * @param workers number of workers
   * @throws UserException if the assignment does not work with them
   */
  static String text(PluginRegistry registry, PluginSpec spec, int workers) {
    Copies copies;
    try {
      copies = registry.create(BatchAssignment.KIND, spec, Bindings.none()).copies(workers);
    } catch (IllegalArgumentException e) {
      throw Flags.ASSIGNMENT.refusal(e.getMessage()).because(e);
    } catch (UserException e) {
      throw e.inOption(Flags.ASSIGNMENT.name());
    }
    StringBuilder page = new StringBuilder();
    page.append(
        "%s: %d workers, %d batches a step, %d of them per worker, %d copies of each%n"
            .formatted(spec, workers, copies.count(), copies.perWorker(), copies.replication()));
    for (int worker = 0; worker < workers; worker++) {
      page.append("  worker %d: %s%n".formatted(worker, list(copies.batches().get(worker))));
    }
    page.append(
        "%ncolluding  batches they own:  of %d  expected  the worst workers%n"
            .formatted(copies.count()));
    page.append("workers    at worst                  by chance%n".formatted());
    for (int q = 0; 2 * q < workers; q++) {
      int owned = copies.worst().owned(q);
      page.append(
          String.format(
              Locale.ROOT,
              "%9d  %16d  %4.0f %%  %9.3f  %s%n",
              q,
              owned,
              100.0 * owned / copies.count(),
              expected(copies, q),
              list(copies.worst().placement(q))));
    }
    return page.toString();
  }

  private static String list(Indices numbers) {
    return numbers.asList().stream().map(String::valueOf).collect(Collectors.joining(" "));
  }

  /**
   * The expected number of batches that q workers own if chance places them: each has a majority of
   * Byzantine copies with the same probability, whatever the assignment.
   */
  private static double expected(Copies copies, int q) {
    int workers = copies.workers();
    int replication = copies.replication();
    double sum = 0;
    for (int bad = copies.majority(); bad <= Math.min(replication, q); bad++) {
      sum += choose(q, bad) * choose(workers - q, replication - bad);
    }
    return copies.count() * sum / choose(workers, replication);
  }

  private static double choose(int all, int some) {
    return some > all ? 0 : BigIntegerMath.binomial(all, some).doubleValue();
  }
}
