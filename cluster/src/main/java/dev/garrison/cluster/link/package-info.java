/**
 * The connection between a parameter server and a node: frames on one TLS socket.
 *
 * <p>It implements gRPC's interfaces for one call, as MPI does, so the code on either side serves
 * nodes, ranks and sites alike. Each connection has one thread, which alone uses the socket and
 * TLS. Other threads only queue frames, and so never wait for the other end.
 *
 * <p>A connection begins with a {@link Greeting}, and then carries {@link Message}s within the
 * limits of {@link Timing}. A node gives its reason when it closes; the server just resets the
 * connection.
 */
package dev.garrison.cluster.link;
