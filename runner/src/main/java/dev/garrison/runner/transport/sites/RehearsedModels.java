package dev.garrison.runner.transport.sites;

import dev.garrison.experiments.Parameters;
import java.util.List;

/**
 * The model that each rehearsed site keeps. Closed by its creator.
 *
 * @param bySite in the order of the sites
 */
public record RehearsedModels(List<Parameters> bySite) implements AutoCloseable {
  @Override
  public void close() {
    bySite.forEach(Parameters::close);
  }
}
