package dev.garrison.cluster.tensorflow;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.slurm.SlurmJob;
import dev.garrison.core.ClusterSpec;
import dev.garrison.core.UserException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/** The conditions under which Garrison uses TensorFlow's servers, which have no protection. */
public final class OpenServers {
  /** What people must know. */
  public static final String WARNING =
      "TensorFlow's servers have no TLS and no authentication, listen on all interfaces and run any"
          + " graph: whoever reaches their ports can read and write your files";

  private OpenServers() {}

  /**
   * Checks a cluster. Looks up its hosts.
   *
   * @param insecure whether the user gave {@code --insecure}
   * @throws UserException without that, or for an address that is neither loopback nor private
   */
  public static void check(ClusterSpec cluster, boolean insecure) {
    if (!insecure) {
      throw new UserException(WARNING + "; accept that with --insecure");
    }
    for (HostAndPort node : cluster.withFixedPorts("TensorFlow").nodes()) {
      try {
        if (!Arrays.stream(InetAddress.getAllByName(SlurmJob.current().address(node.getHost())))
            .allMatch(OpenServers::isPrivate)) {
          throw new UserException(
              node
                  + " is a public address; TensorFlow's servers are for loopback and private ones only");
        }
      } catch (UnknownHostException e) {
        throw new UserException(
            "no host \"%s\" is known on this machine; give its address".formatted(node.getHost()),
            e);
      }
    }
  }

  private static boolean isPrivate(InetAddress address) {
    // The JDK does not know IPv6's unique local addresses, fc00::/7
    boolean unique = address instanceof Inet6Address && (address.getAddress()[0] & 0xfe) == 0xfc;
    return unique
        || address.isLoopbackAddress()
        || address.isSiteLocalAddress()
        || address.isLinkLocalAddress();
  }
}
