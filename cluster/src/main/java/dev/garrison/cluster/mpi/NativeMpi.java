package dev.garrison.cluster.mpi;

import static java.lang.foreign.MemorySegment.NULL;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import com.google.common.collect.Sets;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.Rank;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Open MPI, or a library with MPICH's binary interface. Handles are passed in 64 bits: Open MPI's
 * are addresses of globals, MPICH's are constants of which it reads the lower half.
 */
final class NativeMpi implements Communicator {
  private static final String LIBRARY = "GARRISON_MPI_LIBRARY";

  private static final int THREAD_FUNNELED = 1;
  private static final int TAG = 0;

  /** A message that matched no receive would stay in the library's memory. */
  private static final int ANY_TAG = -1;

  private final SharedLibrary mpi;
  private final long world;
  private final long bytes;
  private final Rank rank;
  private final MemorySegment status = Arena.ofAuto().allocate(JAVA_LONG, 8);
  private final MemorySegment answer = Arena.ofAuto().allocate(JAVA_INT);
  private final Set<MemorySegment> receiving = Sets.newIdentityHashSet();

  /**
   * Loads the launcher's library and joins the other ranks.
   *
   * @throws UserException if there is no library, or it is not the launcher's
   */
  NativeMpi(Map<String, String> environment, Rank launched) {
    mpi = load(environment);
    MemorySegment version = Arena.ofAuto().allocate(8192);
    mpi.call("MPI_Get_library_version", version, answer);
    boolean open = version.getString(0).contains("Open MPI");
    world = open ? mpi.symbol("ompi_mpi_comm_world").address() : 0x44000000;
    bytes = open ? mpi.symbol("ompi_mpi_byte").address() : 0x4c00010d;
    long returnErrors = open ? mpi.symbol("ompi_mpi_errors_return").address() : 0x54000001;
    // Until the handler is set, MPI itself ends the process on an error
    mpi.call("MPI_Init_thread", NULL, NULL, THREAD_FUNNELED, answer);
    rank = new Rank(ofWorld("MPI_Comm_rank"), ofWorld("MPI_Comm_size"));
    mpi.call("MPI_Comm_set_errhandler", world, returnErrors);
    if (rank.size() != launched.size()) {
      throw UserException.option(
          "MPI",
          "%s sees %d of the %d ranks; name the launcher's own library in %s, or give srun --mpi=pmi2"
              .formatted(mpi.name(), rank.size(), launched.size(), LIBRARY));
    }
  }

  private static SharedLibrary load(Map<String, String> environment) {
    List<String> names =
        environment.containsKey(LIBRARY)
            ? List.of(environment.get(LIBRARY))
            : MpiLibraries.candidates(
                MpiLibraries.names(environment, SharedLibrary.MAC),
                environment.getOrDefault("PATH", ""));
    for (String name : names) {
      SharedLibrary library = new SharedLibrary(name);
      if (library.isLoaded()) {
        return library;
      }
    }
    throw UserException.option(
        "MPI",
        "cannot load %s; install MPI, or name its library in %s"
            .formatted(String.join(" or ", names), LIBRARY));
  }

  private int ofWorld(String function) {
    mpi.call(function, world, answer);
    return answer.get(JAVA_INT, 0);
  }

  @Override
  public Rank rank() {
    return rank;
  }

  @Override
  public Transfer send(ByteBuffer message, int to) throws IOException {
    MemorySegment request = Arena.ofAuto().allocate(JAVA_LONG);
    check(mpi.call("MPI_Isend", whole(message), message.limit(), bytes, to, TAG, world, request));
    return () -> test(request);
  }

  @Override
  public Transfer receive(ByteBuffer room, int from) throws IOException {
    MemorySegment request = Arena.ofAuto().allocate(JAVA_LONG);
    check(
        mpi.call("MPI_Irecv", whole(room), room.capacity(), bytes, from, ANY_TAG, world, request));
    receiving.add(request);
    return () -> test(request);
  }

  private static MemorySegment whole(ByteBuffer buffer) {
    return MemorySegment.ofBuffer(buffer.duplicate().clear());
  }

  private boolean test(MemorySegment request) throws IOException {
    int error = mpi.call("MPI_Test", request, answer, status);
    boolean done = answer.get(JAVA_INT, 0) != 0;
    if (error != 0 || done) {
      receiving.remove(request);
    }
    check(error);
    return done;
  }

  private void check(int error) throws IOException {
    if (error != 0) {
      MemorySegment text = Arena.ofAuto().allocate(2048);
      mpi.call("MPI_Error_string", error, text, answer);
      throw new IOException(PeerText.clean(text.getString(0)));
    }
  }

  @Override
  public void finish() {
    // Errors change nothing any more
    for (MemorySegment request : receiving) {
      mpi.call("MPI_Cancel", request);
      mpi.call("MPI_Wait", request, status);
    }
    mpi.call("MPI_Finalize");
  }
}
