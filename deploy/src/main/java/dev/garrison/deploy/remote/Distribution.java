package dev.garrison.deploy.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.hash.Hashing;
import com.google.common.io.ByteSource;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import dev.garrison.core.UserException;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * The files that a host needs to run a node: {@code bin} with the scripts, {@code lib} with all
 * jars of this program, and {@code plugins} with the user's. Its id is the SHA-256 of the file
 * {@code SHA256SUMS}, which lists the names and SHA-256 sums of all other files. Any thread.
 */
public final class Distribution implements AutoCloseable {
  private static final String SUMS = "SHA256SUMS";
  private static final int BUFFER = 1 << 16;

  private final ImmutableSortedMap<String, Path> files;
  private final ImmutableList<String> plugins;
  private final String sums;
  private Optional<FileChannel> archive = Optional.empty();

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
        throw new UserException("--plugins " + place + ": no such jar or class folder");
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

  /** Size in bytes of the compressed archive of all files, which the first call creates. */
  synchronized long archiveSize() throws IOException {
    if (archive.isEmpty()) {
      // Deleted as soon as it is open, so that it cannot stay behind, however this process ends
      FileChannel made =
          FileChannel.open(
              Files.createTempFile("garrison-", ".tar.gz"),
              StandardOpenOption.READ,
              StandardOpenOption.WRITE,
              StandardOpenOption.DELETE_ON_CLOSE);
      try {
        writeArchive(made);
      } catch (IOException e) {
        made.close();
        throw e;
      }
      archive = Optional.of(made);
    }
    return archive.get().size();
  }

  /**
   * Writes the archive, which {@link #archiveSize} must have created. Any number of threads at a
   * time.
   */
  void sendArchive(OutputStream out) throws IOException {
    FileChannel made;
    synchronized (this) {
      made = archive.orElseThrow();
    }
    ByteBuffer buffer = ByteBuffer.allocate(BUFFER);
    long position = 0;
    for (int read = made.read(buffer, 0); read > 0; read = made.read(buffer, position)) {
      out.write(buffer.array(), 0, read);
      position += read;
      buffer.clear();
    }
  }

  private void writeArchive(FileChannel channel) throws IOException {
    StoredGzip out = new StoredGzip(Channels.newOutputStream(channel));
    TarArchiveOutputStream tar = new TarArchiveOutputStream(out, UTF_8.name());
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    for (Map.Entry<String, Path> file : files.entrySet()) {
      pack(tar, file.getKey(), MoreFiles.asByteSource(file.getValue()));
    }
    pack(tar, SUMS, ByteSource.wrap(sums.getBytes(UTF_8)));
    tar.finish();
    // Not closed, since that would close the channel
    out.finish();
    out.flush();
  }

  /**
   * Adds a file without an owner and with a fixed time, so that equal files give equal archives.
   */
  private static void pack(TarArchiveOutputStream tar, String name, ByteSource content)
      throws IOException {
    TarArchiveEntry entry = new TarArchiveEntry(name);
    entry.setSize(content.size());
    entry.setMode(name.startsWith("bin/") ? 0755 : 0644);
    entry.setModTime(1_000_000_000_000L);
    tar.putArchiveEntry(entry);
    content.copyTo(tar);
    tar.closeArchiveEntry();
  }

  /** Writes the archive, a tar file with gzip. */
  public void export(OutputStream out) throws IOException {
    archiveSize();
    sendArchive(out);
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
      Files.createDirectories(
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
      Files.move(aside, place, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      MoreFiles.deleteRecursively(aside, RecursiveDeleteOption.ALLOW_INSECURE);
      // Another job may have been faster
      if (!Files.exists(place)) {
        throw e;
      }
    }
  }

  /** Removes the archive. */
  @Override
  public synchronized void close() throws IOException {
    if (archive.isPresent()) {
      archive.get().close();
      archive = Optional.empty();
    }
  }

  private static void addFolder(Map<String, Path> files, String name, Path folder)
      throws IOException {
    try (Stream<Path> inside = Files.walk(folder)) {
      inside
          .filter(Files::isRegularFile)
          .forEach(
              file ->
                  files.put(
                      name + "/" + folder.relativize(file).toString().replace('\\', '/'), file));
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  /**
   * Has the form and the checksum of gzip. Compressing the jars again would take seconds and save
   * 3%.
   */
  private static final class StoredGzip extends GZIPOutputStream {
    StoredGzip(OutputStream out) throws IOException {
      super(new BufferedOutputStream(out, BUFFER), BUFFER);
      def.setLevel(Deflater.NO_COMPRESSION);
    }
  }
}
