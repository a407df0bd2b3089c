package dev.garrison.data.parquet;

import static dev.garrison.data.output.OutputColumn.Type.BOOLEAN;
import static dev.garrison.data.output.OutputColumn.Type.DOUBLE;
import static dev.garrison.data.output.OutputColumn.Type.FLOAT;

import com.google.common.primitives.Bytes;
import java.util.Optional;
import org.apache.parquet.bytes.BytesUtils;
import org.apache.parquet.column.ColumnReader;
import org.apache.parquet.format.FieldRepetitionType;
import org.apache.parquet.format.SchemaElement;

/**
 * How a Parquet file stores a flat column.
 *
 * @param element its entry in the schema, made optional; must not be modified
 * @param arrow the type that one of Arrow's writers noted for it
 */
public record StoredType(SchemaElement element, Optional<ArrowType> arrow) {
  static StoredType of(SchemaElement column, WriterNotes notes) {
    SchemaElement element = column.deepCopy().setRepetition_type(FieldRepetitionType.OPTIONAL);
    element.unsetField_id();
    return new StoredType(element, notes.arrowType(column.getName()));
  }

  /** Returns whether the same bytes mean the same value in both. */
  boolean matches(StoredType other) {
    return element.equals(other.element)
        && arrow.filter(ArrowType::needsNote).equals(other.arrow.filter(ArrowType::needsNote));
  }

  /** Returns the current value in Parquet's plain encoding, but a boolean as a whole byte. */
  static byte[] plainValue(ColumnReader in) {
    return switch (in.getDescriptor().getPrimitiveType().getPrimitiveTypeName()) {
      case BOOLEAN -> new byte[] {(byte) (in.getBoolean() ? 1 : 0)};
      case INT32 -> BytesUtils.intToBytes(in.getInteger());
      case INT64 -> BytesUtils.longToBytes(in.getLong());
      case FLOAT -> BytesUtils.intToBytes(Float.floatToRawIntBits(in.getFloat()));
      case DOUBLE -> BytesUtils.longToBytes(Double.doubleToRawLongBits(in.getDouble()));
      case BINARY ->
          Bytes.concat(BytesUtils.intToBytes(in.getBinary().length()), in.getBinary().getBytes());
      case INT96, FIXED_LEN_BYTE_ARRAY -> in.getBinary().getBytes();
    };
  }
}
