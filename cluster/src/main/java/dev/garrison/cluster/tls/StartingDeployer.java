package dev.garrison.cluster.tls;

import com.google.common.util.concurrent.Uninterruptibles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/**
 * A deployer that a script has started in the background just before this process, as AggregaThor's
 * does. It may not have issued the credentials yet.
 */
final class StartingDeployer {
  private static final Duration PATIENCE = Duration.ofMinutes(1);
  private static final Duration GLANCE = Duration.ofMillis(100);

  private StartingDeployer() {}

  /** Waits for a file, but only while a deployer with the same parent process is running. */
  static void await(Path file) {
    Optional<ProcessHandle> deployer = Files.exists(file) ? Optional.empty() : sibling();
    if (deployer.isEmpty()) {
      return;
    }
    LogManager.getLogger()
        .info(
            "waiting up to a minute for credentials from the deployer, process {}",
            deployer.get().pid());
    long end = System.nanoTime() + PATIENCE.toNanos();
    while (!Files.exists(file) && deployer.get().isAlive() && System.nanoTime() - end < 0) {
      Uninterruptibles.sleepUninterruptibly(GLANCE);
    }
  }

  private static Optional<ProcessHandle> sibling() {
    ProcessHandle own = ProcessHandle.current();
    return own.parent().stream()
        .flatMap(ProcessHandle::children)
        .filter(other -> !other.equals(own))
        .filter(
            other -> other.info().commandLine().orElse("").contains(" dev.garrison.deploy.Main "))
        .findFirst();
  }
}
