package dev.garrison.deploy.gpu;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.io.MoreFiles;
import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * TensorFlow's jar for GPUs, or one of NVIDIA's wheels. They are unpacked side by side as pip would
 * do it, since the libraries look for each other in those places.
 *
 * @param name of the published file
 * @param sha256 of that file, in hexadecimal
 */
record GpuArchive(String name, String sha256) {
  private static final String IN_JAR = "/org/tensorflow/internal/c_api/linux-x86_64-gpu";

  /** All that this release needs. */
  static ImmutableList<GpuArchive> pinned() throws IOException {
    return Resources.readLines(Resources.getResource(GpuArchive.class, "archives.txt"), UTF_8)
        .stream()
        .filter(line -> !line.startsWith("#"))
        .map(Splitter.on(' ')::splitToList)
        .map(words -> new GpuArchive(words.get(1), words.get(0)))
        .collect(toImmutableList());
  }

  boolean isWheel() {
    return name.endsWith(".whl");
  }

  /** Unpacks a copy whose checksum was right. */
  void unpack(Path copy, Path folder) throws IOException {
    Path base = isWheel() ? folder : folder.resolve("tensorflow");
    try (FileSystem zip = FileSystems.newFileSystem(copy)) {
      Path root = zip.getPath(isWheel() ? "/" : IN_JAR);
      for (Path entry : filesIn(root)) {
        Path file = base.resolve(root.relativize(entry).toString());
        MoreFiles.createParentDirectories(file);
        // Several wheels have the same __init__.py
        MoreFiles.asByteSource(entry).copyTo(MoreFiles.asByteSink(file));
        if (file.getParent().endsWith("bin") && !file.toFile().setExecutable(true, false)) {
          throw new IOException(file + ": cannot be made executable");
        }
      }
    }
  }

  private static List<Path> filesIn(Path root) throws IOException {
    try (Stream<Path> entries = Files.walk(root)) {
      return entries.filter(Files::isRegularFile).toList();
    }
  }
}
