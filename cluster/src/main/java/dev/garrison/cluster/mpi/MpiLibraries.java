package dev.garrison.cluster.mpi;

import com.google.common.base.Splitter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Where the launcher's MPI library may be. */
final class MpiLibraries {
  private MpiLibraries() {}

  /** The library's file names, the most specific first. */
  static List<String> names(Map<String, String> environment, boolean mac) {
    boolean open =
        environment.containsKey("OMPI_COMM_WORLD_RANK") || environment.containsKey("PMIX_RANK");
    List<String> names =
        open
            ? List.of("libmpi.so.40", "libmpi.so")
            : List.of("libmpich.so.12", "libmpi.so.12", "libmpi.so");
    return mac ? names.stream().map(name -> name.replace(".so", "") + ".dylib").toList() : names;
  }

  /**
   * What to load, in order. Versioned libraries beside the PATH's mpirun come first, since the
   * system may have another release under the same name.
   */
  static List<String> candidates(List<String> names, String path) {
    Stream<String> beside =
        Splitter.on(':')
            .splitToStream(path)
            .map(Path::of)
            .filter(bin -> Files.isExecutable(bin.resolve("mpirun")))
            .limit(1)
            .flatMap(bin -> Stream.of(bin.resolveSibling("lib"), bin.resolveSibling("lib64")))
            .flatMap(
                lib -> names.stream().filter(name -> name.matches(".*[0-9].*")).map(lib::resolve))
            .filter(Files::exists)
            .map(file -> file.toAbsolutePath().toString());
    return Stream.concat(beside, names.stream()).toList();
  }
}
