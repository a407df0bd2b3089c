package dev.garrison.data.output;

import dev.garrison.data.parquet.StoredType;
import java.util.Optional;

/**
 * A column of the input that is copied to the output.
 *
 * @param type LONG or DOUBLE for a Parquet input's integers and floats, and otherwise TEXT
 * @param stored its type in a Parquet input, if all files agree on one
 */
public record KeptColumn(String name, OutputColumn.Type type, Optional<StoredType> stored) {
  /** Describes a column of an input without types. */
  public static KeptColumn ofText(String name) {
    return new KeptColumn(name, OutputColumn.Type.TEXT, Optional.empty());
  }
}
