package dev.garrison.runner.process;

import dev.garrison.core.files.UncheckedIo;

/** The runner that {@code garrison deploy} starts beside its nodes. */
public final class DeployedRunner {
  private static final String PROPERTY = "garrison.deployed";

  /** The JVM option that marks such a runner. */
  public static final String OPTION = "-D" + PROPERTY + "=true";

  private DeployedRunner() {}

  /** Whether this process is one. */
  public static boolean isThisProcess() {
    return Boolean.getBoolean(PROPERTY);
  }

  /**
   * Waits for the byte on standard input that says that the cluster is up.
   *
   * @return false if the deployer has given up or ended instead
   */
  public static boolean awaitCluster() {
    return UncheckedIo.get(System.in::read) >= 0;
  }
}
