package dev.garrison.core;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What is in a jar or class folder, as one hash: the same for a folder and a jar made of it. */
final class PlaceHash {
  private static final String MANIFEST = "META-INF/MANIFEST.MF";

  private PlaceHash() {}

  /**
   * Hashes the files whose names pass a filter, without the manifest, which names the packing tool.
   */
  static String of(Path place, Predicate<String> filter) throws IOException {
    if (Files.isDirectory(place)) {
      return ofTree(place, filter);
    }
    try (FileSystem jar = FileSystems.newFileSystem(place)) {
      return ofTree(jar.getPath("/"), filter);
    }
  }

  private static String ofTree(Path root, Predicate<String> filter) throws IOException {
    SortedMap<String, Path> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      all.filter(Files::isRegularFile)
          .forEach(file -> files.put(root.relativize(file).toString().replace('\\', '/'), file));
    }
    files.remove(MANIFEST);
    files.keySet().removeIf(filter.negate());
    Hasher hasher = Hashing.murmur3_128().newHasher();
    for (var file : files.entrySet()) {
      byte[] bytes = Files.readAllBytes(file.getValue());
      hasher.putUnencodedChars(file.getKey()).putInt(bytes.length).putBytes(bytes);
    }
    return hasher.hash().toString();
  }
}
