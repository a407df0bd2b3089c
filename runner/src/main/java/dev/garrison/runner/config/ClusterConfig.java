package dev.garrison.runner.config;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.cluster.udp.MissingValues;
import dev.garrison.cluster.udp.UdpOptions;
import dev.garrison.core.ClusterSpec;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The nodes that a run uses; this process is the parameter server.
 *
 * @param spec all nodes, by job
 * @param serverJob the job whose only node is this process
 * @param workerJob the job whose nodes host the logical workers
 * @param evaluationJob the job whose first node evaluates; empty to evaluate in this process
 * @param credentials folder of all clusters' credentials; {@code -} to read those of this process
 *     from standard input; empty to use none and send plain text
 * @param addressBook folder that tells where nodes are now; empty if the specification does
 * @param udp which workers send their proposals as datagrams; empty for none
 * @param resync steps after which nodes get all parameters again, although they keep them; 0 for
 *     never
 * @param sendsData whether nodes that lack the run's table get it
 * @param maxUnusedShare the share of the training rows that absent workers may leave unused
 */
public record ClusterConfig(
    ClusterSpec spec,
    String serverJob,
    String workerJob,
    Optional<String> evaluationJob,
    Optional<Path> credentials,
    Optional<Path> addressBook,
    Optional<UdpOptions> udp,
    int resync,
    boolean sendsData,
    Optional<Double> maxUnusedShare) {

  /**
   * Stands for standard input, where the program that starts this process may pass its credentials.
   */
  public static final Path STANDARD_INPUT = Path.of("-");

  /** Whether a lost datagram leaves NaN in a proposal. */
  public boolean fillsLossesWithNan() {
    return udp.filter(datagrams -> datagrams.fill() == MissingValues.NAN).isPresent();
  }

  /** The task of this process. */
  public TaskId server() {
    return new TaskId(serverJob, 0);
  }

  /** The nodes that host logical workers, in the order of their job. */
  public ImmutableList<NodeAddress> workers() {
    return nodes(workerJob);
  }

  /** The node that evaluates; empty to evaluate in this process. */
  public Optional<NodeAddress> evaluator() {
    return evaluationJob.map(job -> nodes(job).get(0));
  }

  private ImmutableList<NodeAddress> nodes(String job) {
    ImmutableList<HostAndPort> addresses = spec.job(job);
    return IntStream.range(0, addresses.size())
        .mapToObj(i -> new NodeAddress(new TaskId(job, i), addresses.get(i)))
        .collect(ImmutableList.toImmutableList());
  }
}
