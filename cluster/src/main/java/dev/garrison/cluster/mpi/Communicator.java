package dev.garrison.cluster.mpi;

import dev.garrison.core.Rank;
import java.io.IOException;
import java.nio.ByteBuffer;

/** The part of MPI that Garrison uses. Messages between two ranks keep their order. One thread. */
interface Communicator {
  /** A message on its way. Its buffer is not touched until it is done. */
  @FunctionalInterface
  interface Transfer {
    /**
     * Makes progress. Not called again once it is done.
     *
     * @throws IOException if the other rank failed, or sent more than the buffer holds
     */
    boolean isDone() throws IOException;
  }

  /** Which rank this is. */
  Rank rank();

  /** Begins to send a direct buffer up to its limit. */
  Transfer send(ByteBuffer message, int rank) throws IOException;

  /** Begins to receive into a direct buffer. */
  Transfer receive(ByteBuffer room, int rank) throws IOException;

  /** Gives up what is not received yet and leaves MPI. May wait for all other ranks. */
  void finish();
}
