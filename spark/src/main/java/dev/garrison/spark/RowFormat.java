package dev.garrison.spark;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.Serializable;
import java.nio.ByteBuffer;
import java.util.List;
import org.apache.spark.sql.Row;

/**
 * Says how Spark's rows become bytes, and how those become a file that Garrison reads. Thread-safe.
 */
interface RowFormat extends Serializable {
  byte[] encode(Row row);

  /** Returns a value for each of the table's {@link Columns}. */
  List<?> decode(ByteBuffer cells);

  /** Returns the ending of a file's name. */
  String extension();

  /** Returns the arguments that Garrison's reader needs for such a file, each after a comma. */
  String notation();

  void writeHeader(DataOutputStream out) throws IOException;

  void writeRow(ByteBuffer cells, DataOutputStream out) throws IOException;

  /** Ends a file, if the format marks its end. */
  default void writeEnd(DataOutputStream out) throws IOException {}
}
