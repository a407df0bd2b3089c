package dev.garrison.cluster.peers;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.net.HostAndPort;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.dial.NodeAddress;
import dev.garrison.cluster.tls.Credentials;
import java.util.Optional;

/**
 * What a node has to know to talk with its neighbours.
 *
 * @param node its id
 * @param address under which they reach it
 * @param neighbours their addresses by id
 * @param credentials its own; empty for plain text, on loopback addresses only
 * @param dimension d of all vectors
 * @param codec how they travel; one that quantizes to floats
 * @param agreement hash of what all nodes of the run have to agree on, hexadecimal: 32 bytes for
 *     the settings, then the schema's digest
 */
public record PeerSetup(
    int node,
    HostAndPort address,
    ImmutableSortedMap<Integer, NodeAddress> neighbours,
    Optional<Credentials> credentials,
    int dimension,
    Codec codec,
    String agreement) {}
