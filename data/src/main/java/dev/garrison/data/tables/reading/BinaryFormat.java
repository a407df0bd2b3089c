package dev.garrison.data.tables.reading;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.data.folders.PartFiles;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Set;

/**
 * The temporary files of Spark's estimators: a signature, the header and the rows as {@link
 * BinaryCells}, each after its length in bytes, and a length of zero at the end.
 */
public final class BinaryFormat implements FileFormat {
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
    DataInputStream in;
    try {
      in = new DataInputStream(new BufferedInputStream(Files.newInputStream(path), 1 << 16));
    } catch (IOException e) {
      throw notes.refusal("cannot be read: " + Reason.of(e)).because(e);
    }
    try {
      return rows(in, notes).source(() -> UncheckedIo.run(in::close));
    } catch (IOException | IllegalArgumentException | BufferUnderflowException e) {
      UncheckedIo.run(in::close);
      throw damaged(notes, e);
    }
  }

  private static TypedRows rows(DataInputStream in, Notes notes) throws IOException {
    in.skipNBytes(SIGNATURE.length());
    TypedRows table = BinaryCells.table("", readBlock(in), () -> null);
    Iterator<Object[]> rows =
        new AbstractIterator<>() {
          @Override
          protected Object[] computeNext() {
            try {
              ByteBuffer row = readBlock(in);
              return row.hasRemaining() ? BinaryCells.decode(row) : endOfData();
            } catch (IOException | IllegalArgumentException | BufferUnderflowException e) {
              throw damaged(notes, e);
            }
          }
        };
    return new TypedRows("", table.columns(), table.types(), () -> Iterators.getNext(rows, null));
  }

  private static ByteBuffer readBlock(DataInputStream in) throws IOException {
    int length = in.readInt();
    byte[] block = in.readNBytes(length);
    if (block.length < length) {
      throw new EOFException();
    }
    return ByteBuffer.wrap(block);
  }

  private static UserException damaged(Notes notes, Exception cause) {
    return notes
        .refusal("is damaged or cut off; check the disk's free space, and fit again")
        .because(cause);
  }
}
