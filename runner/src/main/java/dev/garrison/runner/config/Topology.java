package dev.garrison.runner.config;

import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads where the jobs run: in this process, or on the nodes of a cluster. */
final class Topology {
  private static final String SERVER = "server";
  private static final String EVALUATION_JOB = "ev-job-name";
  private static final String RESYNC = "resync";
  private static final int RESYNC_DEFAULT = 1000;

  private final OptionValues options;
  private final String serverJob;
  private final String workerJob;
  private final String evaluationJob;

  private Topology(OptionValues options) {
    this.options = options;
    this.serverJob = options.text("ps-job-name").orElse("ps");
    this.workerJob = options.text("wk-job-name").orElse("workers");
    this.evaluationJob = options.text(EVALUATION_JOB).orElse("eval");
  }

  /**
   * @param environment the process's environment variables
   * @return empty if all jobs run in this process
   * @throws UserException if the options are not possible
   */
  static Optional<ClusterConfig> read(OptionValues options, Map<String, String> environment) {
    refuseWhatIsNotThere(options);
    Topology topology = new Topology(options);
    if (!options.has(SERVER)) {
      if (!options.has(PeerConfig.PEERS)) {
        topology.refuseInOneProcess();
      }
      Datagrams.refuseInOneProcess(options);
      return Optional.empty();
    }
    ClusterSpec spec;
    try {
      spec = ClusterSource.read(options.text(SERVER).orElseThrow(), environment);
      spec.job(topology.serverJob);
      spec.job(topology.workerJob);
      if (options.has(EVALUATION_JOB)) {
        spec.job(topology.evaluationJob);
      }
    } catch (UserException e) {
      throw e.inOption("server");
    }
    if (spec.nodes().size() == 1 && !spec.hasFreePorts()) {
      topology.refuseInOneProcess();
      Datagrams.refuseInOneProcess(options);
      return Optional.empty();
    }
    return Optional.of(topology.cluster(spec, environment));
  }

  private ClusterConfig cluster(ClusterSpec spec, Map<String, String> environment) {
    int servers = spec.job(serverJob).size();
    if (workerJob.equals(serverJob)) {
      throw UserException.option(
          "wk-job-name",
          "\"%s\" is the parameter server's job: this process, which dials nodes and is"
                  .formatted(workerJob)
              + " not dialled, so no workers live in it; name another job, whose nodes may be on"
              + " the same machine at other ports");
    }
    if (servers != 1) {
      throw UserException.option(
          "ps-job-name",
          "job \"%s\" has %d nodes; there is one parameter server, this process"
              .formatted(serverJob, servers));
    }
    boolean elsewhere = spec.jobs().containsKey(evaluationJob) && !evaluationJob.equals(serverJob);
    return new ClusterConfig(
        spec,
        serverJob,
        workerJob,
        elsewhere ? Optional.of(evaluationJob) : Optional.empty(),
        credentials(options, environment),
        options.path("address-book"),
        Datagrams.read(options),
        options.integer(RESYNC, RESYNC_DEFAULT, 0));
  }

  /** Where this process's credentials are; empty for plain text. */
  static Optional<Path> credentials(OptionValues options, Map<String, String> environment) {
    if (options.has("insecure") && options.has("credentials")) {
      throw new UserException("--insecure, --credentials: give one of the two, not both");
    }
    if (options.has("insecure")) {
      return Optional.empty();
    }
    return Optional.of(
        options
            .text("credentials")
            .map(folder -> OptionValues.path("credentials", folder))
            .orElseGet(() -> CredentialStore.clusters(environment)));
  }

  private void refuseInOneProcess() {
    for (String option : List.of("insecure", "credentials", RESYNC)) {
      if (options.has(option)) {
        throw UserException.option(
            option, "needs a cluster; give --server with more than one node");
      }
    }
  }

  private static void refuseWhatIsNotThere(OptionValues options) {
    if (options.has("MPI") && options.has("transport")) {
      throw UserException.option("MPI", "is short for --transport mpi; give one of the two");
    }
    if (options.has("use-tpu") || options.has("reuse-tpu")) {
      throw new UserException(
          "--use-tpu, --reuse-tpu: TensorFlow's Java build has no TPU devices; leave it out, or use"
              + " --use-gpu with a GPU build");
    }
  }
}
