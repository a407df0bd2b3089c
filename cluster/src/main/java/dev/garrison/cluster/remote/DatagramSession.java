package dev.garrison.cluster.remote;

import com.google.common.collect.ImmutableSet;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.udp.DatagramReceiver;
import dev.garrison.cluster.wire.proto.Datagrams;
import java.security.SecureRandom;

/**
 * Lets one node send proposals as datagrams, with a new key for every connection. Any thread.
 *
 * @param node its number
 * @param workers hosted there that send proposals as datagrams
 * @param rate bytes per second, 0 for no limit
 */
record DatagramSession(
    DatagramReceiver receiver, int node, ImmutableSet<Integer> workers, long rate) {
  private static final int KEY_BYTES = 32;

  /**
   * Creates the key and settings for a new connection; datagrams of earlier ones are now rejected.
   */
  Datagrams open() {
    byte[] key = new byte[KEY_BYTES];
    new SecureRandom().nextBytes(key);
    receiver.admit(node, key, workers);
    return Datagrams.newBuilder()
        .addAllWorkers(workers)
        .setPort(receiver.port())
        .setKey(ByteString.copyFrom(key))
        .setNode(node)
        .setRate(rate)
        .setSize(receiver.size())
        .build();
  }

  /** Rejects all further datagrams of the node. */
  void close() {
    receiver.dismiss(node);
  }
}
