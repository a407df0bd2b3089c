package dev.garrison.experiments.inference;

import com.google.common.primitives.Doubles;
import dev.garrison.core.UserException;
import dev.garrison.data.output.KeptCell;
import dev.garrison.data.output.KeptColumn;
import dev.garrison.data.tables.LabelVisitor;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.reading.ClassNames;
import dev.garrison.experiments.formats.DataFormat;
import dev.garrison.experiments.images.ImageListing;
import dev.garrison.experiments.npz.NpzFile;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/** Lists the examples of a prediction's input with their labels, and needs no model for that. */
public final class InputLabels {
  private InputLabels() {}

  /**
   * Visits the examples in the order of {@link ExampleEncoder}. An image's label is its folder, if
   * any folder is named after a class.
   *
   * @return the kept columns
   */
  public static List<KeptColumn> read(
      Path input,
      Schema schema,
      SchemaAnnotations annotations,
      String tableFormat,
      List<String> keep,
      LabelVisitor each) {
    ToDoubleFunction<String> parser = parser(schema.label());
    boolean table = DataFormat.of(input).hasColumns();
    boolean pictures = Files.isDirectory(input) ? !table : ImageListing.isImage(input.toString());
    if (table && !pictures) {
      return TableReader.labels(input, schema, annotations, tableFormat, keep, each);
    } else if (!keep.isEmpty()) {
      throw UserException.option("keep", "the input is not a table; leave the option out");
    } else if (pictures) {
      List<Path> files = ImageExamples.filesIn(input);
      boolean labelled =
          files.stream().anyMatch(file -> !Double.isNaN(parser.applyAsDouble(folderOf(file))));
      for (Path file : files) {
        String text = labelled ? folderOf(file) : "";
        each.accept(List.of(KeptCell.ofText(file.toString())), parser.applyAsDouble(text), text);
      }
      return List.of(KeptColumn.ofText("file"));
    }
    try (NpzFile file = NpzFile.open(input)) {
      Optional<Supplier<String>> labels = file.labels();
      for (int left = file.inputs().rows(); left > 0; left--) {
        String text = labels.map(Supplier::get).orElse("");
        each.accept(List.of(), labels.isPresent() ? parser.applyAsDouble(text) : Double.NaN, text);
      }
      return List.of();
    }
  }

  private static String folderOf(Path file) {
    return file.getNameCount() > 1 ? file.getName(0).toString() : "";
  }

  private static ToDoubleFunction<String> parser(Label label) {
    if (label instanceof Label.Classes classes) {
      ClassNames names = new ClassNames(classes.names());
      return text -> {
        int number = names.indexOf(text);
        return number < 0 ? Double.NaN : number;
      };
    }
    return text -> Objects.requireNonNullElse(Doubles.tryParse(text), Double.NaN);
  }
}
