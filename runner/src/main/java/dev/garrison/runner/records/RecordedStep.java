package dev.garrison.runner.records;

import com.google.common.base.Preconditions;
import com.google.common.io.MoreFiles;
import dev.garrison.aggregators.Proposals;
import dev.garrison.core.ParameterRanges;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.StoredFormat;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;

/**
 * The rows of one step, as the defence got them. On disk: one file of big-endian numbers in gzip,
 * in this order: the format, the steps before, n, d, the weights' count and ranges, and for each
 * row its worker, whether that is honest, and its floats.
 *
 * @param honest workers that ran no attack
 * @param spans where the model's weights lie in a row
 */
public record RecordedStep(
    Proposals proposals, Set<Integer> honest, List<ParameterRanges.Span> spans) {
  /** The folder of these files, in a run's folder. */
  public static final String FOLDER = "proposals";

  /** The letters GPR0; the format's version is added. */
  private static final int MAGIC = 0x47505230;

  private static final int CHUNK = 1 << 14;
  private static final Pattern NAME = Pattern.compile("step-(\\d{1,18})\\.gz");

  /** The files of a run by their steps, counted from 1. */
  public static NavigableMap<Long, Path> files(Path run) throws IOException {
    NavigableMap<Long, Path> files = new TreeMap<>();
    if (Files.isDirectory(run.resolve(FOLDER))) {
      for (Path file : MoreFiles.listFiles(run.resolve(FOLDER))) {
        Matcher name = NAME.matcher(file.getFileName().toString());
        if (name.matches()) {
          files.put(Long.valueOf(name.group(1)), file);
        }
      }
    }
    return files;
  }

  /** Writes the step into a run's folder, whole or not at all; returns the file. */
  public Path write(Path run) throws IOException {
    Path file =
        Durable.createFolders(run.resolve(FOLDER))
            .resolve("step-" + (proposals.step() + 1) + ".gz");
    // Closing the folder first also covers the files of earlier releases
    restrict(file.getParent(), "rwx------");
    Path temporary = Durable.temporary(file);
    try {
      try (DataOutputStream out =
          new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(temporary), CHUNK))) {
        write(out);
      }
      restrict(temporary, "rw-------");
      Durable.publish(temporary, file);
      return file;
    } catch (IOException e) {
      throw Reason.at(file, e);
    } finally {
      Files.deleteIfExists(temporary);
    }
  }

  /** Proposals can reveal the examples behind them. */
  private static void restrict(Path path, String permissions) throws IOException {
    if (path.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }
  }

  private void write(DataOutputStream out) throws IOException {
    out.writeInt(MAGIC + StoredFormat.PROPOSALS.current());
    out.writeLong(proposals.step());
    out.writeInt(proposals.count());
    out.writeInt(proposals.dimension());
    out.writeInt(spans.size());
    for (ParameterRanges.Span span : spans) {
      out.writeInt(span.from());
      out.writeInt(span.to());
      out.writeBoolean(span.matrix());
    }
    ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * CHUNK);
    for (int i = 0; i < proposals.count(); i++) {
      out.writeInt(proposals.worker(i));
      out.writeBoolean(honest.contains(proposals.worker(i)));
      for (int at = 0; at < proposals.dimension(); at += CHUNK) {
        int count = Math.min(CHUNK, proposals.dimension() - at);
        bytes.asFloatBuffer().put(proposals.row(i), at, count);
        out.write(bytes.array(), 0, Float.BYTES * count);
      }
    }
  }

  /**
   * Reads a file.
   *
   * @throws UserException if it is damaged, or something else
   */
  public static RecordedStep read(Path file) throws IOException {
    try (InputStream raw = Files.newInputStream(file);
        DataInputStream in = new DataInputStream(new GZIPInputStream(raw, CHUNK))) {
      int version = in.readInt() - MAGIC;
      Preconditions.checkArgument(version >= 1 && version <= 9);
      StoredFormat.PROPOSALS.check(file, Integer.toString(version));
      RecordedStep step = read(in, Files.size(file));
      // Gzip checks its sum at the end
      Preconditions.checkArgument(in.read() < 0);
      return step;
    } catch (ZipException | EOFException | IllegalArgumentException e) {
      throw new UserException(file + ": damaged, or no recorded step; move it away", e);
    }
  }

  private static RecordedStep read(DataInputStream in, long size) throws IOException {
    long step = in.readLong();
    int n = in.readInt();
    int d = in.readInt();
    // Deflate shrinks to a 1032nd at best
    Preconditions.checkArgument(n > 0 && d > 0 && (long) n * d <= size * 1032 / Float.BYTES);
    List<ParameterRanges.Span> spans = new ArrayList<>();
    for (int left = in.readInt(); left > 0; left--) {
      spans.add(new ParameterRanges.Span(in.readInt(), in.readInt(), in.readBoolean()));
    }
    int[] workers = new int[n];
    float[][] rows = new float[n][d];
    Set<Integer> honest = new HashSet<>();
    ByteBuffer bytes = ByteBuffer.allocate(Float.BYTES * CHUNK);
    for (int i = 0; i < n; i++) {
      workers[i] = in.readInt();
      if (in.readBoolean()) {
        honest.add(workers[i]);
      }
      for (int at = 0; at < d; at += CHUNK) {
        int count = Math.min(CHUNK, d - at);
        in.readFully(bytes.array(), 0, Float.BYTES * count);
        bytes.asFloatBuffer().get(rows[i], at, count);
      }
    }
    return new RecordedStep(new Proposals(step, workers, rows), honest, spans);
  }
}
