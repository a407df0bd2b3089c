package dev.garrison.experiments.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.garrison.core.DataShape;
import dev.garrison.core.text.UserJson;
import java.nio.file.Path;

/**
 * How raw examples become a model's inputs, and what its outputs mean. It is plain data: it names
 * no file and no code, so another site can read its own files by it. Immutable.
 *
 * @param inputs a table's columns, an image's pixels, or an array
 * @param label classes, or a real value with its units
 */
public record Schema(Inputs inputs, Label label) {
  /** The file's name in a run's folder and in an export. */
  public static final String FILE_NAME = "schema.json";

  /** Checks that a table's label is none of its other columns. */
  public Schema {
    if (inputs instanceof TableInputs table && table.names().contains(label.name())) {
      throw new IllegalArgumentException(
          "the label \"%s\" is also among the other columns".formatted(label.name()));
    }
  }

  /** Arrays that reach the model as they are, with numbered classes or an unscaled value. */
  public static Schema of(DataShape shape) {
    return new Schema(new ArrayInputs(shape.input()), Label.of(shape));
  }

  /**
   * Reads a schema's file.
   *
   * @throws dev.garrison.core.UserException if it is no schema, or of a later format
   */
  public static Schema read(Path file) {
    return SchemaReader.schema(UserJson.read(file));
  }

  /**
   * Reads a schema's JSON.
   *
   * @param source where the text comes from, for messages
   * @throws dev.garrison.core.UserException if it is no schema, or of a later format
   */
  public static Schema parse(String text, String source) {
    return SchemaReader.schema(UserJson.parse(source, text));
  }

  /** The text of its file, a line per column. Numbers are read back bit for bit. */
  public String toJson() {
    return SchemaAnnotations.NONE.toJson(this);
  }

  /** The shape of an encoded example with one target. */
  public DataShape shape() {
    return new DataShape(
        inputs.shape(), label instanceof Label.Classes classes ? classes.names().size() : 0);
  }

  /**
   * A hexadecimal SHA-256 that is equal where a model's inputs and outputs mean the same. A file's
   * notation and its unused columns do not count.
   */
  public String digest() {
    return Hashing.sha256().hashString(SchemaWriter.meaning(this), UTF_8).toString();
  }
}
