package dev.garrison.runner.config;

import com.google.common.base.Ascii;
import dev.garrison.cluster.udp.MissingValues;
import dev.garrison.cluster.udp.UdpOptions;
import dev.garrison.core.ClusterSource;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import java.util.Map;
import java.util.Optional;

/** Reads where the jobs run: in this process, or on the nodes of a cluster. */
final class Topology {

  private final OptionValues options;
  private final String serverJob;
  private final String workerJob;
  private final String evaluationJob;

  private Topology(OptionValues options) {
    this.options = options;
    this.serverJob = HostFlags.PS_JOB_NAME.get(options);
    this.workerJob = HostFlags.WK_JOB_NAME.get(options);
    this.evaluationJob = HostFlags.EV_JOB_NAME.get(options);
  }

  /**
   * @param environment the process's environment variables
   * @return empty if all jobs run in this process
   * @throws UserException if the options are not possible
   */
  static Optional<ClusterConfig> read(OptionValues options, Map<String, String> environment) {
    if (HostFlags.TRANSPORT.isGiven(options)) {
      HostFlags.MPI.refuseIfGiven(options, "is short for --transport mpi; give one of the two");
    }
    Topology topology = new Topology(options);
    if (!HostFlags.SERVER.isGiven(options)) {
      return Optional.empty();
    }
    ClusterSpec spec;
    try {
      spec = ClusterSource.read(HostFlags.SERVER.get(options), environment);
      spec.job(topology.serverJob);
      spec.job(topology.workerJob);
      if (HostFlags.EV_JOB_NAME.isGiven(options)) {
        spec.job(topology.evaluationJob);
      }
    } catch (UserException e) {
      throw e.inOption(HostFlags.SERVER.name());
    }
    if (spec.nodes().size() == 1 && !spec.hasFreePorts()) {
      return Optional.empty();
    }
    return Optional.of(topology.cluster(spec, environment));
  }

  private ClusterConfig cluster(ClusterSpec spec, Map<String, String> environment) {
    int servers = spec.job(serverJob).size();
    if (workerJob.equals(serverJob)) {
      throw HostFlags.WK_JOB_NAME.refusal(
          "\"%s\" is the parameter server's job: this process, which dials nodes and is"
                  .formatted(workerJob)
              + " not dialled, so no workers live in it; name another job, whose nodes may be on"
              + " the same machine at other ports");
    }
    if (servers != 1) {
      throw HostFlags.PS_JOB_NAME.refusal(
          "job \"%s\" has %d nodes; there is one parameter server, this process"
              .formatted(serverJob, servers));
    }
    boolean elsewhere = spec.jobs().containsKey(evaluationJob) && !evaluationJob.equals(serverJob);
    return new ClusterConfig(
        spec,
        serverJob,
        workerJob,
        elsewhere ? Optional.of(evaluationJob) : Optional.empty(),
        HostFlags.credentials(options, environment),
        HostFlags.ADDRESS_BOOK.get(options),
        HostFlags.UDP.find(options).map(this::datagrams),
        HostFlags.RESYNC.get(options),
        !HostFlags.NO_SEND_DATA.isGiven(options),
        HostFlags.MAX_UNUSED_SHARE.find(options));
  }

  private UdpOptions datagrams(int workers) {
    int all = Flags.NB_WORKERS.get(options);
    if (workers > all) {
      throw HostFlags.UDP.refusal(
          "expected at most --nb-workers %d, got %d".formatted(all, workers));
    }
    long rate = HostFlags.UDP_RATE.get(options);
    if (rate < 0) {
      throw HostFlags.UDP_RATE.expected("bytes per second, 0 for no limit", rate);
    }
    return new UdpOptions(
        workers, rate, MissingValues.valueOf(Ascii.toUpperCase(HostFlags.UDP_FILL.get(options))));
  }
}
