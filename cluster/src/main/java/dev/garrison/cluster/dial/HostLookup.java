package dev.garrison.cluster.dial;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.slurm.SlurmJob;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/**
 * Finds the addresses of a host. Inside a Slurm job, Slurm's address for it counts. If the system
 * finds none, this looks up the host name that the SSH client's configuration has for it. Nodes are
 * started over SSH, so names that only {@code ~/.ssh/config} defines must work here as well. Any
 * thread.
 */
public final class HostLookup {
  private static final String HOST_NAME = "hostname ";

  private HostLookup() {}

  /**
   * Looks a host up; waits for name servers.
   *
   * @param host a name or an address without brackets, of a form that {@link
   *     dev.garrison.core.NodeAddresses} accepts
   * @return at least one
   * @throws UnknownHostException if there is none
   */
  public static ImmutableList<InetAddress> of(String host) throws UnknownHostException {
    return of(SlurmJob.current().address(host), List.of("ssh"));
  }

  /** Looks up where to connect to; the exception's message is meant for the user. */
  static List<InetSocketAddress> of(HostAndPort address) throws UnknownHostException {
    try {
      return of(address.getHost()).stream()
          .map(host -> new InetSocketAddress(host, address.getPort()))
          .toList();
    } catch (UnknownHostException e) {
      throw new UnknownHostException(
          "no host \"" + address.getHost() + "\" is known on this machine");
    }
  }

  /**
   * @param ssh the SSH client's program
   */
  static ImmutableList<InetAddress> of(String host, List<String> ssh) throws UnknownHostException {
    try {
      return ImmutableList.copyOf(InetAddress.getAllByName(host));
    } catch (UnknownHostException e) {
      Optional<String> configured = configured(host, ssh);
      if (configured.isEmpty() || configured.get().equals(host)) {
        throw e;
      }
      return ImmutableList.copyOf(InetAddress.getAllByName(configured.get()));
    }
  }

  /** The host name that the SSH client would connect to; empty if there is no such client. */
  private static Optional<String> configured(String host, List<String> ssh) {
    ProcessBuilder command =
        new ProcessBuilder(ImmutableList.<String>builder().addAll(ssh).add("-G", host).build())
            .redirectError(Redirect.DISCARD);
    try {
      Process process = command.start();
      try (var lines = process.inputReader(UTF_8)) {
        return lines
            .lines()
            .filter(line -> line.startsWith(HOST_NAME))
            .map(line -> line.substring(HOST_NAME.length()))
            .findFirst();
      }
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
