package dev.garrison.tools.detox;

import dev.garrison.core.ClusterSource;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.UserException;
import java.util.Map;

/**
 * The hosts of a cluster.
 *
 * @param source how the deployer is told of them
 * @param spec the same, read
 */
record Hosts(String source, ClusterSpec spec) {
  /**
   * Reads a host file.
   *
   * @param environment variables of the process
   * @throws UserException if it is not there or names no cluster
   */
  static Hosts read(String file, Map<String, String> environment) {
    try {
      String source = ClusterSource.withForm(file);
      ClusterSpec spec = ClusterSource.read(source, environment);
      spec.job("ps");
      spec.job("workers");
      return new Hosts(source, spec);
    } catch (UserException e) {
      throw e.inOption("hostfile");
    }
  }

  /** Number of hosts besides the parameter server. */
  int workers() {
    return spec.job("workers").size();
  }
}
