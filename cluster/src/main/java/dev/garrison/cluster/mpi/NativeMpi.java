package dev.garrison.cluster.mpi;

import com.google.common.collect.Sets;
import com.sun.jna.Library;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.Platform;
import com.sun.jna.Pointer;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.Rank;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Open MPI, or a library with MPICH's binary interface, through JNA. Handles are passed in 64 bits:
 * Open MPI's are addresses of globals, MPICH's are constants of which it reads the lower half.
 */
final class NativeMpi implements Communicator {
  private static final String LIBRARY = "GARRISON_MPI_LIBRARY";

  /** RTLD_LAZY and RTLD_GLOBAL: Open MPI's own plugins look for its symbols. */
  private static final int OPEN_FLAGS = Platform.isMac() ? 0x9 : 0x101;

  private static final int THREAD_FUNNELED = 1;
  private static final int TAG = 0;

  /** A message that matched no receive would stay in the library's memory. */
  private static final int ANY_TAG = -1;

  private final long world;
  private final long bytes;
  private final Rank rank;
  private final int[] status = new int[16];
  private final int[] flag = new int[1];
  private final Set<long[]> receiving = Sets.newIdentityHashSet();

  /**
   * Loads the launcher's library and joins the other ranks.
   *
   * @throws UserException if there is no library, or it is not the launcher's
   */
  NativeMpi(Map<String, String> environment, Rank launched) {
    NativeLibrary library = load(environment);
    Native.register(NativeMpi.class, library);
    byte[] version = new byte[8192];
    MPI_Get_library_version(version, flag);
    boolean open = Native.toString(version).contains("Open MPI");
    this.world = open ? global(library, "ompi_mpi_comm_world") : 0x44000000;
    this.bytes = open ? global(library, "ompi_mpi_byte") : 0x4c00010d;
    // Until the handler is set, MPI itself ends the process on an error
    MPI_Init_thread(0, 0, THREAD_FUNNELED, flag);
    int[] own = new int[1];
    int[] size = new int[1];
    MPI_Comm_rank(world, own);
    MPI_Comm_size(world, size);
    MPI_Comm_set_errhandler(world, open ? global(library, "ompi_mpi_errors_return") : 0x54000001);
    this.rank = new Rank(own[0], size[0]);
    if (size[0] != launched.size()) {
      throw UserException.option(
          "MPI",
          "%s sees %d of the %d ranks; name the launcher's own library in %s, or give srun --mpi=pmi2"
              .formatted(library.getName(), size[0], launched.size(), LIBRARY));
    }
  }

  private static NativeLibrary load(Map<String, String> environment) {
    List<String> names =
        environment.containsKey(LIBRARY)
            ? List.of(environment.get(LIBRARY))
            : MpiLibraries.candidates(
                MpiLibraries.names(environment, Platform.isMac()),
                environment.getOrDefault("PATH", ""));
    UserException missing =
        UserException.option(
            "MPI",
            "cannot load %s; install MPI, or name its library in %s"
                .formatted(String.join(" or ", names), LIBRARY));
    for (String name : names) {
      try {
        return NativeLibrary.getInstance(name, Map.of(Library.OPTION_OPEN_FLAGS, OPEN_FLAGS));
      } catch (UnsatisfiedLinkError e) {
        missing.addSuppressed(e);
      }
    }
    throw missing;
  }

  private static long global(NativeLibrary library, String name) {
    return Pointer.nativeValue(library.getGlobalVariableAddress(name));
  }

  @Override
  public Rank rank() {
    return rank;
  }

  @Override
  public Transfer send(ByteBuffer message, int to) throws IOException {
    long[] request = new long[1];
    check(
        MPI_Isend(
            Native.getDirectBufferPointer(message),
            message.limit(),
            bytes,
            to,
            TAG,
            world,
            request));
    return () -> test(request);
  }

  @Override
  public Transfer receive(ByteBuffer room, int from) throws IOException {
    long[] request = new long[1];
    check(
        MPI_Irecv(
            Native.getDirectBufferPointer(room),
            room.capacity(),
            bytes,
            from,
            ANY_TAG,
            world,
            request));
    receiving.add(request);
    return () -> test(request);
  }

  private boolean test(long[] request) throws IOException {
    int error = MPI_Test(request, flag, status);
    if (error != 0 || flag[0] != 0) {
      receiving.remove(request);
    }
    check(error);
    return flag[0] != 0;
  }

  private void check(int error) throws IOException {
    if (error != 0) {
      byte[] text = new byte[2048];
      MPI_Error_string(error, text, flag);
      throw new IOException(PeerText.clean(Native.toString(text)));
    }
  }

  @Override
  public void finish() {
    // Errors change nothing any more
    for (long[] request : receiving) {
      MPI_Cancel(request);
      MPI_Wait(request, status);
    }
    MPI_Finalize();
  }

  private static native int MPI_Get_library_version(byte[] text, int[] length);

  private static native int MPI_Init_thread(long argc, long argv, int required, int[] provided);

  private static native int MPI_Comm_rank(long comm, int[] rank);

  private static native int MPI_Comm_size(long comm, int[] size);

  private static native int MPI_Comm_set_errhandler(long comm, long handler);

  private static native int MPI_Isend(
      Pointer buffer, int count, long type, int to, int tag, long comm, long[] request);

  private static native int MPI_Irecv(
      Pointer buffer, int count, long type, int from, int tag, long comm, long[] request);

  private static native int MPI_Test(long[] request, int[] done, int[] status);

  private static native int MPI_Cancel(long[] request);

  private static native int MPI_Wait(long[] request, int[] status);

  private static native int MPI_Error_string(int error, byte[] text, int[] length);

  private static native int MPI_Finalize();
}
