package dev.garrison.runner.transport;

import dev.garrison.aggregators.Indices;
import dev.garrison.cluster.codec.Codec;

/**
 * What a transport needs to know to connect a node with its neighbours.
 *
 * @param neighbours their ids
 * @param dimension d of what they send each other
 * @param codec how it travels
 * @param agreement hash of what all nodes have to agree on, hexadecimal: 32 bytes for the settings,
 *     then the schema's digest
 */
public record PeerRun(Indices neighbours, int dimension, Codec codec, String agreement) {}
