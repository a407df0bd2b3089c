package dev.garrison.deploy.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The files that a host needs to run a node: {@code bin} with the scripts, {@code lib} with all
 * jars of this program, and {@code plugins} with the user's. Its id is the SHA-256 of the file
 * {@code SHA256SUMS}, which lists the names and SHA-256 sums of all other files. Any thread.
 */
public final class Distribution implements AutoCloseable {
  private static final String SUMS = "SHA256SUMS";

  /** Hosts that claim ever other jars then get all files, and cannot fill the disk. */
  private static final int MOST_ARCHIVES = 4;

  private final ImmutableSortedMap<String, Path> files;
  private final ImmutableList<String> plugins;
  private final String sums;
  private final Map<String, Archive> archives = new HashMap<>();

  private Distribution(SortedMap<String, Path> files, List<String> plugins) throws IOException {
    this.files = ImmutableSortedMap.copyOfSorted(files);
    this.plugins = ImmutableList.copyOf(plugins);
    StringBuilder lines = new StringBuilder();
    for (Map.Entry<String, Path> file : files.entrySet()) {
      lines
          .append(MoreFiles.asByteSource(file.getValue()).hash(Hashing.sha256()))
          .append("  ")
          .append(file.getKey())
          .append('\n');
    }
    this.sums = lines.toString();
  }

  /**
   * Reads all files and computes their checksums.
   *
   * @param bin folder of the scripts
   * @param jars class path of this program
   * @param places the user's jars and class folders
   * @throws UserException if one of {@code places} does not exist
   * @throws IllegalArgumentException if something on the class path is not a jar
   */
  public static Distribution of(Path bin, List<Path> jars, List<Path> places) throws IOException {
    TreeMap<String, Path> files = new TreeMap<>();
    addFolder(files, "bin", bin);
    for (Path jar : jars) {
      if (!Files.isRegularFile(jar)) {
        throw new IllegalArgumentException(
            "class path: expected jars, got " + jar + "; start this with bin/deploy");
      }
      files.put("lib/" + jar.getFileName(), jar);
    }
    ImmutableList.Builder<String> plugins = ImmutableList.builder();
    for (int i = 0; i < places.size(); i++) {
      Path place = places.get(i);
      String name = "plugins/" + i;
      if (Files.isDirectory(place)) {
        addFolder(files, name, place);
      } else if (Files.isRegularFile(place)) {
        name += ".jar";
        files.put(name, place);
      } else {
        throw PluginRegistry.missing(place);
      }
      plugins.add(name);
    }
    return new Distribution(files, plugins.build());
  }

  /** The id, 64 hexadecimal digits; equal ids mean equal files. */
  public String id() {
    return Hashing.sha256().hashString(sums, UTF_8).toString();
  }

  /** The user's jars and class folders, relative to where the distribution is unpacked. */
  public ImmutableList<String> plugins() {
    return plugins;
  }

  /**
   * The lines of {@code SHA256SUMS} for the jars, which a host may have from other installations.
   */
  List<String> jarSums() {
    return sums.lines().filter(line -> line.endsWith(".jar")).toList();
  }

  /**
   * The archive of all files that a host lacks, or of more. It is closed with this object.
   *
   * @param present a character for each of the first {@link #jarSums}: 1 if the host has that jar
   */
  synchronized Archive archive(String present) throws IOException {
    String key = archives.containsKey(present) || archives.size() < MOST_ARCHIVES ? present : "";
    if (!archives.containsKey(key)) {
      Map<String, ByteSource> contents =
          new LinkedHashMap<>(Maps.transformValues(files, MoreFiles::asByteSource));
      List<String> jars = jarSums();
      for (int i = 0; i < Math.min(jars.size(), key.length()); i++) {
        if (key.charAt(i) == '1') {
          contents.remove(jars.get(i).split("  ", 2)[1]);
        }
      }
      contents.put(SUMS, ByteSource.wrap(sums.getBytes(UTF_8)));
      archives.put(key, new Archive(contents));
    }
    return archives.get(key);
  }

  /** Writes the archive, a tar file with gzip. */
  public void export(OutputStream out) throws IOException {
    archive("").send(out);
  }

  /**
   * Puts the files where a host's shell looks for them, unless they are there. That shell still
   * verifies them.
   */
  void install(Path base) throws IOException {
    Path place = base.resolve(id());
    if (Files.exists(place)) {
      return;
    }
    if (!Files.isDirectory(base)) {
      Durable.createFolders(
          base, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    }
    Path aside = Files.createTempDirectory(base, "new-");
    try {
      for (Map.Entry<String, Path> file : files.entrySet()) {
        Path copy = aside.resolve(file.getKey());
        MoreFiles.createParentDirectories(copy);
        Files.copy(file.getValue(), copy);
      }
      Files.writeString(aside.resolve(SUMS), sums);
      Durable.publish(aside, place);
    } catch (IOException e) {
      Durable.discard(aside);
      // Another job may have been faster
      if (!Files.exists(place)) {
        throw e;
      }
    }
  }

  /** Removes the archives. */
  @Override
  public synchronized void close() throws IOException {
    for (Archive archive : archives.values()) {
      archive.close();
    }
    archives.clear();
  }

  private static void addFolder(Map<String, Path> files, String name, Path folder)
      throws IOException {
    try (Stream<Path> inside = Files.walk(folder)) {
      inside
          .filter(Files::isRegularFile)
          .forEach(file ->
              files.put(name + "/" + folder.relativize(file).toString().replace('\\', '/'), file));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
