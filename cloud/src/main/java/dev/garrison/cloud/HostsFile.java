package dev.garrison.cloud;

import com.google.common.base.Joiner;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The file that tells other programs where the machines are: an address on each line. */
final class HostsFile {
  private HostsFile() {}

  /**
   * Writes it, or leaves it as it was.
   *
   * @param running the cluster's running machines, the master first
   * @throws UserException if the master or all workers are missing
   */
  static void write(Path file, CloudConfig config, List<Machine> running, Addresses addresses)
      throws IOException {
    LaunchPlan plan = LaunchPlan.of(config, running);
    String launch = "\"bin/cloud launch " + config.file() + "\" asks for what is missing";
    if (plan.masters() == 0 || plan.workers() == 0) {
      throw new UserException(
          config.name()
              + ": a cluster needs a master and a worker that run, there are "
              + plan.there()
              + "; "
              + launch);
    }
    List<String> lines = running.stream().map(addresses::of).toList();
    Durable.write(file, Joiner.on('\n').join(lines) + "\n");
    System.out.printf(
        "%s: %s, the master's address first; for bin/deploy --cluster @%s%n",
        file, plan.there(), file);
    if (plan.missing() > 0) {
      System.err.println(launch);
    }
  }
}
