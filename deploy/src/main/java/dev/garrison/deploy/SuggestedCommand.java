package dev.garrison.deploy;

import dev.garrison.core.OptionValues;
import dev.garrison.core.ShellWords;
import dev.garrison.runner.options.HostFlags;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Writes a complete command for a short run on a cluster that has just come up. */
final class SuggestedCommand {
  private static final String USUAL_SERVER_JOB = HostFlags.PS_JOB_NAME.get(OptionValues.none());
  private static final String USUAL_WORKER_JOB = HostFlags.WK_JOB_NAME.get(OptionValues.none());

  private SuggestedCommand() {}

  /** Returns the command, quoted for a POSIX shell. It works from any folder. */
  static String of(DeployRequest request, Optional<Path> addressBook) {
    ClusterMembers roster = request.roster();
    List<String> words = new ArrayList<>(List.of("garrison train"));
    if (request.serves(roster.server())) {
      String address = roster.addresses().get(roster.server()).toString();
      words.add("--client " + ShellWords.quoted(address));
    } else {
      words.add("--server " + ShellWords.quoted(roster.spec().canonical()));
      words.add("--no-wait");
      if (!request.plugins().isEmpty()) {
        words.add("--plugins");
        request.plugins().forEach(place -> words.add(quote(place)));
      }
    }
    addressBook.ifPresent(folder -> words.add("--address-book " + quote(folder)));
    if (request.tensorFlow()) {
      words.add("--transport tensorflow");
    }
    if (request.insecure()) {
      words.add("--insecure");
    }
    if (!roster.server().job().equals(USUAL_SERVER_JOB)) {
      words.add("--ps-job-name " + ShellWords.quoted(roster.server().job()));
    }
    String workerJob = workerJob(roster);
    if (!workerJob.equals(USUAL_WORKER_JOB)) {
      words.add("--wk-job-name " + ShellWords.quoted(workerJob));
    }
    words.add("--nb-workers " + roster.spec().job(workerJob).size());
    words.add("--aggregator median --lr 0.3 --max-step 100");
    return String.join(" ", words);
  }

  /** Returns the usual job of workers, or else the largest one beside the server's. */
  private static String workerJob(ClusterMembers roster) {
    String serverJob = roster.server().job();
    List<String> jobs =
        roster.spec().jobs().keySet().stream().filter(job -> !job.equals(serverJob)).toList();
    if (jobs.contains(USUAL_WORKER_JOB)) {
      return USUAL_WORKER_JOB;
    }
    return jobs.stream()
        .max(Comparator.comparingInt(job -> roster.spec().job(job).size()))
        .orElse(serverJob);
  }

  private static String quote(Path path) {
    return ShellWords.quoted(path.toAbsolutePath().toString());
  }
}
