package dev.garrison.experiments.inference;

import dev.garrison.core.UserException;
import dev.garrison.data.output.KeptCell;
import dev.garrison.data.output.KeptColumn;
import dev.garrison.data.sparse.TextHashing;
import dev.garrison.data.tables.TableReader;
import dev.garrison.data.tables.reading.DatePart;
import dev.garrison.data.tables.reading.VectorEncoder;
import dev.garrison.experiments.formats.DataFormat;
import dev.garrison.experiments.images.ImageListing;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.ImageInputs;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Turns raw examples into a model's inputs, as its schema says. What does not fit the schema is a
 * {@link UserException}. Any thread.
 */
public final class ExampleEncoder implements AutoCloseable {
  private final Schema schema;
  private final SchemaAnnotations annotations;
  private final Map<String, DatePart.Source> dateParts;
  private final Map<String, String> marks;
  private final Optional<ImageEncoder> images;

  /** Also follows the annotations of the schema. The caller closes it. */
  public ExampleEncoder(Schema schema, SchemaAnnotations annotations) {
    this.annotations = annotations;
    this.schema = schema;
    marks = schema.inputs() instanceof TableInputs table ? MissingMarks.sources(table) : Map.of();
    dateParts = schema.inputs() instanceof TableInputs table ? DatePart.sources(table) : Map.of();
    images =
        schema.inputs() instanceof ImageInputs image
            ? Optional.of(new ImageEncoder(image, annotations.displayedImages()))
            : Optional.empty();
  }

  /** The same with the mapping that a table gets unless its format names another, or none. */
  public Examples open(Path input, String tableFormat, Optional<Path> mapping) {
    if (!Files.exists(input)) {
      throw new UserException(input + ": no such file or folder; " + wanted());
    }
    boolean table = DataFormat.of(input).hasColumns();
    boolean pictures = Files.isDirectory(input) ? !table : ImageListing.isImage(input.toString());
    boolean arrays = !pictures && !table;
    if (schema.inputs() instanceof TableInputs && !pictures && !arrays) {
      return new Rows(TableReader.open(input, schema, annotations, tableFormat, mapping));
    }
    if (!arrays && !(pictures && images.isPresent())) {
      throw new UserException(input + ": not what this model takes; " + wanted());
    }
    if (!tableFormat.isEmpty()) {
      throw UserException.option("table", input + " is not a table; leave the option out");
    }
    return arrays ? new ArrayExamples(input, this) : new ImageExamples(input, images.get());
  }

  /** Opens the rows of an array, each a flat example. */
  public Examples open(float[][] rows) {
    return new RowExamples(rows, this);
  }

  /** Returns the examples of an open table, which is closed with them. */
  public static Examples rowsOf(TableReader table) {
    return new Rows(table);
  }

  private String wanted() {
    if (schema.inputs() instanceof TableInputs) {
      return "give a table with the columns that it was trained on";
    }
    return "give %san .npz file with examples of shape %s"
        .formatted(images.isPresent() ? "JPEG or PNG images, or " : "", schema.inputs().shape());
  }

  /** Encodes an array, the pixels of an image, or the cells of a table of numbers. */
  public float[] encode(float[] raw, List<Integer> shape) {
    if (schema.inputs() instanceof TableInputs table
        && !table.columns().stream()
            .allMatch(
                column -> column instanceof Column.Numeric || marks.containsKey(column.name()))) {
      throw new UserException(
          "the model takes %s, which an array cannot hold; %s"
              .formatted(table.textColumns().isEmpty() ? "categories" : "text", wanted()));
    }
    if (!marks.isEmpty()) {
      return encode(named(raw, shape));
    }
    List<Integer> own = schema.inputs().shape();
    if (images.isPresent()
        && raw.length > 0
        && shape.size() == 3
        && shape.get(2).equals(own.get(2))) {
      return images.get().encode(raw, shape.get(0), shape.get(1));
    }
    if (!fits(shape, raw.length)) {
      throw new UserException(
          "has shape %s, but the model takes %s; reshape it".formatted(shape, own));
    }
    if (images.isPresent()) {
      return images.get().encode(raw, own.get(0), own.get(1));
    }
    float[] encoded = new float[raw.length];
    for (int i = 0; i < raw.length; i++) {
      encoded[i] =
          schema.inputs() instanceof TableInputs table
              ? scaled((Column.Numeric) table.columns().get(i), raw[i])
              : finite(((ArrayInputs) schema.inputs()).scalingAt(i).apply(raw[i]));
    }
    return encoded;
  }

  /** Encodes a table's row, whose cells are found by the columns' names. */
  public float[] encode(Map<String, ?> row) {
    if (!(schema.inputs() instanceof TableInputs table)) {
      throw new UserException("the model was not trained on a table; give an array");
    }
    float[] encoded = new float[table.width()];
    int at = 0;
    for (Column column : table.columns()) {
      if (marks.containsKey(column.name()) && !row.containsKey(column.name())) {
        String marked = marks.get(column.name());
        double cell =
            number(
                new Column.Numeric(marked, row.get(marked) instanceof LocalDate, Scaling.NONE, 0),
                row.get(marked));
        List<Double> placeholders = MissingMarks.values((Column.Categorical) column);
        if (placeholders.isEmpty()) {
          encoded[at++] = isMissing(marked, cell) ? 1 : 0;
        }
        for (double placeholder : placeholders) {
          encoded[at++] = (float) placeholder == (float) cell ? 1 : 0;
        }
        continue;
      }
      DatePart.Source source = row.containsKey(column.name()) ? null : dateParts.get(column.name());
      if (source == null && !row.containsKey(column.name())) {
        throw new UserException(
            "the row has no column \"%s\"; give null for a missing cell".formatted(column.name()));
      }
      Object cell = source == null ? row.get(column.name()) : datePart(source, row);
      if (column instanceof Column.Numeric numeric) {
        encoded[at] = scaled(numeric, number(numeric, cell));
      } else if (column instanceof Column.SparseVector) {
        throw new UserException(
            "column \"%s\" %s".formatted(column.name(), VectorEncoder.ONLY_ON_SPARK));
      } else if (column instanceof Column.Text text) {
        TextHashing.encode(Objects.toString(cell, ""), text.width(), text.revision())
            .writeTo(encoded, at);
      } else if (annotations.constantWords().contains(column.name())) {
        encoded[at] = 1;
      } else if (cell != null) {
        int category = ((Column.Categorical) column).categories().indexOf(cell.toString());
        if (category >= 0) {
          encoded[at + category] = 1;
        } else if (source == null) {
          throw new UserException(
              "column \"%s\" has no category \"%s\"; spell it as the schema does, or give null"
                  .formatted(column.name(), cell));
        }
      }
      at += column.width();
    }
    return encoded;
  }

  /** An array's cells by the names of a table's numbers. */
  private Map<String, Float> named(float[] raw, List<Integer> shape) {
    List<Column> numbers =
        ((TableInputs) schema.inputs())
            .columns().stream().filter(Column.Numeric.class::isInstance).toList();
    if (raw.length != numbers.size() || squeezed(shape).size() > 1) {
      throw new UserException(
          "has shape %s, but the model takes [%d]; reshape it".formatted(shape, numbers.size()));
    }
    return IntStream.range(0, raw.length)
        .boxed()
        .collect(Collectors.toMap(k -> numbers.get(k).name(), k -> raw[k]));
  }

  /** Null for a missing date. */
  private String datePart(DatePart.Source source, Map<String, ?> row) {
    double days =
        number(new Column.Numeric(source.date(), true, Scaling.NONE, 0), row.get(source.date()));
    return isMissing(source.date(), days) ? null : source.part().of(days);
  }

  /** A flat example fits too, and axes of length 1 do not count. */
  private boolean fits(List<Integer> shape, int length) {
    return shape.size() <= 1
        ? length == schema.shape().features()
        : squeezed(shape).equals(squeezed(schema.inputs().shape()));
  }

  private static List<Integer> squeezed(List<Integer> shape) {
    return shape.stream().filter(size -> size != 1).toList();
  }

  private static double number(Column.Numeric column, Object cell) {
    if (cell == null) {
      return Double.NaN;
    } else if (cell instanceof Number number) {
      return number.doubleValue();
    } else if (column.date() && cell instanceof LocalDate date) {
      return (double) date.toEpochDay();
    }
    throw new UserException(
        "column \"%s\": expected a %s, got a %s"
            .formatted(
                column.name(),
                column.date() ? "LocalDate" : "Number",
                cell.getClass().getSimpleName()));
  }

  /** Placeholders are compared in single precision, in which arrays hold them. */
  private boolean isMissing(String column, double cell) {
    for (double placeholder : annotations.treatment().placeholdersOf(column)) {
      if ((float) placeholder == (float) cell) {
        return true;
      }
    }
    return Double.isNaN(cell);
  }

  private float scaled(Column.Numeric column, double cell) {
    return finite(column.scaling().apply(isMissing(column.name(), cell) ? column.fill() : cell));
  }

  private static float finite(float value) {
    if (!Float.isFinite(value)) {
      throw new UserException("an input is " + value + "; give finite numbers");
    }
    return value;
  }

  @Override
  public void close() {
    images.ifPresent(ImageEncoder::close);
  }

  private record Rows(TableReader reader) implements Examples {
    @Override
    public int read(float[] inputs, int maxRows) {
      return reader.read(inputs, maxRows);
    }

    @Override
    public List<KeptColumn> keep(List<String> columns) {
      return reader.keep(columns);
    }

    @Override
    public List<KeptCell> nextKept() {
      return reader.nextKept();
    }

    @Override
    public Map<Integer, float[]> takeTextlessRows() {
      return reader.takeTextlessRows();
    }

    @Override
    public void close() {
      reader.close();
    }
  }
}
