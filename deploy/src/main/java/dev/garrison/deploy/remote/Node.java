package dev.garrison.deploy.remote;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.dial.AddressBook;
import dev.garrison.cluster.tls.CertificateAuthority;
import dev.garrison.cluster.tls.TaskId;
import java.util.Optional;

/**
 * A node to be started on a host.
 *
 * @param slot its slot in the cluster
 * @param address where it listens
 * @param lowestPriority whether it runs at the lowest priority on its host
 * @param mainClass main class of its program
 * @param arguments of the program
 * @param authority certifies the key that the program makes; empty in an insecure cluster
 * @param book told where the node is whenever it is up; empty if its address is fixed
 */
public record Node(
    TaskId slot,
    HostAndPort address,
    boolean lowestPriority,
    String mainClass,
    ImmutableList<String> arguments,
    Optional<CertificateAuthority> authority,
    Optional<AddressBook> book) {

  /** The slot and the address, for messages. */
  @Override
  public String toString() {
    return slot + " on " + (address.getPort() == 0 ? address.getHost() : address);
  }
}
