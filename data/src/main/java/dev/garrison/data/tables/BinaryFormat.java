package dev.garrison.data.tables;

import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.data.folders.PartFiles;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/**
 * The temporary files of Spark's estimators: a signature, the header and the rows as {@link
 * BinaryCells}, each after its length in bytes, and a length of zero at the end.
 */
final class BinaryFormat implements FileFormat {
  private static final String SIGNATURE = "\0GROWS\0\1";

  @Override
  public boolean recognizes(Path path) throws IOException {
    return PartFiles.beginsWith(path, SIGNATURE);
  }

  @Override
  public Set<String> ignoredArguments() {
    return Set.of("separator", "encoding", "skip-lines", "header:false", "sheet");
  }

  @Override
  public RowSource open(Path path, TableFormat given, Expectation expected, Notes notes) {
    try {
      return new Source(
          new DataInputStream(new BufferedInputStream(Files.newInputStream(path), 1 << 16)), notes);
    } catch (IOException e) {
      throw notes.refusal("cannot be read: " + Reason.of(e)).because(e);
    }
  }

  /** One pass over a file. Not thread-safe. */
  private static final class Source implements RowSource {
    private final DataInputStream in;
    private final Notes notes;
    private final RowSource rows;
    private boolean ended;

    Source(DataInputStream in, Notes notes) {
      this.in = in;
      this.notes = notes;
      try {
        in.skipNBytes(SIGNATURE.length());
        rows = BinaryCells.table("", ByteBuffer.wrap(readBlock()), this::readRow).source();
      } catch (IOException | IllegalArgumentException | BufferUnderflowException e) {
        close();
        throw damaged(e);
      }
    }

    private byte[] readBlock() throws IOException {
      int length = in.readInt();
      byte[] block = in.readNBytes(length);
      if (block.length < length) {
        throw new EOFException();
      }
      return block;
    }

    private ByteBuffer readRow() {
      try {
        byte[] row = ended ? new byte[0] : readBlock();
        ended = row.length == 0;
        return ended ? null : ByteBuffer.wrap(row);
      } catch (IOException e) {
        throw damaged(e);
      }
    }

    private UserException damaged(Exception cause) {
      return notes
          .refusal("is damaged or cut off; check the disk's free space, and fit again")
          .because(cause);
    }

    @Override
    public Row next() {
      try {
        return rows.next();
      } catch (IllegalArgumentException | BufferUnderflowException e) {
        throw damaged(e);
      }
    }

    @Override
    public Optional<Row> header() {
      return rows.header();
    }

    @Override
    public Optional<Kind> kind(int position) {
      return rows.kind(position);
    }

    @Override
    public void close() {
      try {
        in.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
