package dev.garrison.cluster.mpi;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MpiLibrariesTest {
  private static final Map<String, String> OPEN_MPI = Map.of("OMPI_COMM_WORLD_RANK", "0");

  @Test
  void theLibraryBesideMpirunComesBeforeTheSystems(@TempDir Path prefix) throws IOException {
    Path bin = Files.createDirectory(prefix.resolve("bin"));
    assertTrue(Files.createFile(bin.resolve("mpirun")).toFile().setExecutable(true));
    Path own =
        Files.createFile(Files.createDirectory(prefix.resolve("lib")).resolve("libmpi.so.40"));
    assertEquals(
        List.of(own.toString(), "libmpi.so.40", "libmpi.so"),
        MpiLibraries.candidates(MpiLibraries.names(OPEN_MPI, false), prefix + ":" + bin));
  }

  @Test
  void macOsHasTheVersionBeforeTheSuffix() {
    assertEquals(List.of("libmpi.40.dylib", "libmpi.dylib"), MpiLibraries.names(OPEN_MPI, true));
  }
}
