/**
 * The calls between the parameter server and its nodes, over MPI's point-to-point messages. The
 * frames and everything above them are those of gRPC. There are no collectives: they would pass
 * through other ranks.
 */
package dev.garrison.cluster.mpi;
