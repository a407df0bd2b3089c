package dev.garrison.cluster.dial;

import com.google.common.net.HostAndPort;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.NodeAddresses;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import io.grpc.ManagedChannel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Where each slot's node is now: a private folder with a file for each. Whoever starts a node
 * writes it, and the parameter server reads it whenever it dials. Certificates name slots, so a
 * wrong address leads to no impostor. Any thread, any process.
 */
public final class AddressBook {
  private final PrivateFolder folder;

  /**
   * @param folder exists before the first entry is written
   */
  public AddressBook(Path folder) {
    this.folder = new PrivateFolder(folder);
  }

  /** Notes a node's address. */
  public void put(TaskId slot, HostAndPort address) throws IOException {
    folder.writeText(slot.fileName("address"), address + "\n");
  }

  /**
   * The way to a node, wherever it is at the time.
   *
   * @param node its address serves while the book has none
   * @param own as for {@link Dialler}
   */
  public Route route(NodeAddress node, Optional<Credentials> own) {
    return new Route() {
      private volatile NodeAddress latest = node;

      @Override
      public ManagedChannel channel() {
        latest = new NodeAddress(node.slot(), find(node.slot()).orElse(node.address()));
        if (latest.address().getPort() == 0) {
          throw new UserException("it has not said its address yet");
        }
        return new Dialler(latest, own).channel();
      }

      @Override
      public Optional<String> host() {
        return find(node.slot())
            .or(() -> Optional.of(node.address()))
            .filter(address -> address.getPort() != 0)
            .flatMap(address -> new NodeAddress(node.slot(), address).host());
      }

      @Override
      public String toString() {
        return latest.address().getPort() == 0 ? node.slot().toString() : latest.toString();
      }
    };
  }

  /** Returns the address that a node has noted, if any. */
  public Optional<HostAndPort> find(TaskId slot) {
    return UncheckedIo.get(() -> folder.readText(slot.fileName("address")))
        .map(text -> NodeAddresses.parse(PeerText.clean(text.strip())));
  }
}
