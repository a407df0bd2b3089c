package dev.garrison.experiments.inference.internal;

import com.google.common.primitives.Doubles;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.DataFormat;
import dev.garrison.experiments.internal.npz.NpzFile;
import dev.garrison.experiments.internal.tables.TableReader;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;

/** Lists the examples of a prediction's input with their labels, and needs no model for that. */
@Internal
public final class InputLabels {
  private InputLabels() {}

  /**
   * Visits the examples in the order of {@link ExampleEncoder}. An image's label is its folder.
   *
   * @param each gets a table's kept cells or an image's file, and the class's number or the value;
   *     NaN if the example has no valid label
   * @return the names of those cells
   */
  public static List<String> read(
      Path input,
      Schema schema,
      String tableFormat,
      List<String> keep,
      ObjDoubleConsumer<List<String>> each) {
    boolean table = DataFormat.of(input).hasColumns();
    boolean pictures = Files.isDirectory(input) ? !table : ImageExamples.isImage(input);
    if (table && !pictures) {
      return TableReader.labels(input, schema, tableFormat, keep, each);
    } else if (!keep.isEmpty()) {
      throw UserException.option("keep", "the input is not a table; leave the option out");
    } else if (pictures) {
      for (Path file : ImageExamples.filesIn(input)) {
        each.accept(List.of(file.toString()), parse(schema.label(), file.getName(0).toString()));
      }
      return List.of("file");
    }
    try (NpzFile file = NpzFile.open(input)) {
      Optional<Supplier<String>> labels = file.labels();
      for (int left = file.inputs().rows(); left > 0; left--) {
        each.accept(
            List.of(), labels.map(next -> parse(schema.label(), next.get())).orElse(Double.NaN));
      }
      return List.of();
    }
  }

  private static double parse(Label label, String text) {
    if (label instanceof Label.Classes classes) {
      int number = classes.names().indexOf(text);
      return number < 0 ? Double.NaN : number;
    }
    return Objects.requireNonNullElse(Doubles.tryParse(text), Double.NaN);
  }
}
