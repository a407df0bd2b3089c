package dev.garrison.runner.transport.sites;

import dev.garrison.experiments.Parameters;
import java.util.List;

/**
 * The joint model as each rehearsed site has it. Closed by its creator.
 *
 * @param bySite in the order of the sites
 */
public record RehearsedModels(List<Parameters> bySite) implements AutoCloseable {
  @Override
  public void close() {
    bySite.forEach(Parameters::close);
  }
}
