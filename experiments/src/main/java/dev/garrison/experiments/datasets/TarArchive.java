package dev.garrison.experiments.datasets;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.io.MoreFiles;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarConstants;

/** Reads the regular files of a {@code .tar.gz} archive. Links and devices are skipped. */
final class TarArchive {
  private static final int BUFFER = 1 << 16;

  private TarArchive() {}

  /** Is shown the files of an archive. */
  @FunctionalInterface
  interface Visitor {
    /**
     * Called for each.
     *
     * @param name with its folders
     * @param length in bytes
     * @param data ends where the file does; need not be read
     */
    void file(String name, long length, InputStream data) throws IOException;
  }

  /**
   * Shows every file, in the archive's order, and checks the archive's checksum.
   *
   * @throws EOFException if the archive is cut short
   * @throws IOException if it is no such archive, is damaged, or cannot be read
   */
  static void visit(Path archive, Visitor visitor) throws IOException {
    try (InputStream raw = Files.newInputStream(archive);
        InputStream in = new BufferedInputStream(new GZIPInputStream(raw, BUFFER), BUFFER)) {
      TarArchiveInputStream tar =
          new TarArchiveInputStream(in, UTF_8.name()) {
            @Override
            protected byte[] readRecord() throws IOException {
              // The library would take a missing header for the archive's end
              return Optional.ofNullable(super.readRecord()).orElseThrow(EOFException::new);
            }
          };
      for (TarArchiveEntry entry = next(tar); entry != null; entry = next(tar)) {
        if (!entry.isDirectory()
            && (entry.getLinkFlag() == TarConstants.LF_NORMAL
                || entry.getLinkFlag() == TarConstants.LF_OLDNORM)) {
          visitor.file(entry.getName(), entry.getRealSize(), tar);
        }
      }
      in.transferTo(OutputStream.nullOutputStream());
    }
  }

  private static TarArchiveEntry next(TarArchiveInputStream tar) throws IOException {
    try {
      return tar.getNextEntry();
    } catch (IOException e) {
      throw e.getCause() instanceof IllegalArgumentException
          ? new IOException("not a tar archive", e)
          : e;
    }
  }

  /**
   * Writes all files into a folder, under the paths that they have in the archive.
   *
   * @throws IOException as {@link #visit}, or if a file would lie outside the folder
   */
  static void unpack(Path archive, Path folder) throws IOException {
    Path root = folder.toRealPath();
    visit(
        archive,
        (name, length, data) -> {
          Path file = root.resolve(name).normalize();
          if (!file.startsWith(root)) {
            throw new IOException("has a file outside of its folder, " + name);
          }
          Files.createDirectories(file.getParent());
          MoreFiles.asByteSink(file).writeFrom(data);
        });
  }
}
