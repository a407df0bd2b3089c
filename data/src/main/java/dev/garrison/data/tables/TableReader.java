package dev.garrison.data.tables;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.UserPath;
import dev.garrison.data.output.KeptCell;
import dev.garrison.data.output.KeptColumn;
import dev.garrison.data.tables.reading.Closing;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.FileFormat;
import dev.garrison.data.tables.reading.KeptColumns;
import dev.garrison.data.tables.reading.Mapping;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Mistake;
import dev.garrison.data.tables.reading.Mistakes;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.PlaceholderCells;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.RowEncoder;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.data.tables.reading.TextlessSchema;
import dev.garrison.data.tables.reading.TypedRows;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Encodes a table under a schema, in one pass and constant memory. It needs no labels, and gives an
 * example for each row, even an empty one: missing cells are filled in and unknown categories count
 * as none, with a warning at the end. One thread.
 */
public final class TableReader implements AutoCloseable {
  private final TableFile file;
  private final Fields fields;
  private final RowEncoder encoder;
  private final PredictionAdvice advice;
  private final Mistakes mistakes;
  private final double[] raw;
  private final Queue<List<KeptCell>> keptCells = new ArrayDeque<>();
  private final Schema schema;
  private KeptColumns kept;
  private Optional<TextlessRows> textlessRows = Optional.empty();
  private final PlaceholderCells placeholders;
  private boolean lacksText;

  /** Spark asks about a part of its table at a time, which may be any selection. */
  private Runnable unitCheck = () -> {};

  private final SchemaAnnotations annotations;

  private TableReader(TableFile file, Schema schema, SchemaAnnotations annotations) {
    this.annotations = annotations;
    this.file = file;
    this.schema = schema;
    kept = new KeptColumns(file, schema, List.of());
    fields = new Matching(file, schema, annotations).fields(false);
    fields.checkConversions(file);
    fields.allowAnyWord(annotations.constantWords());
    encoder = new RowEncoder(annotations.constantWords(), Matching.table(schema, file.notes()));
    advice = new PredictionAdvice(file, fields, schema, annotations);
    mistakes = new Mistakes(file, fields);
    placeholders = new PlaceholderCells(fields);
    raw = new double[fields.all().size()];
  }

  /** Whether a folder holds the parts of a table. */
  public static boolean readsFolder(Path folder) {
    return FileFormat.of(folder).isPresent();
  }

  /**
   * Opens a file by the arguments of {@link TableFormat#parse}, and {@code mapping:FILE}, which
   * replaces the {@code saved} mapping.
   */
  public static TableReader open(
      Path path,
      Schema schema,
      SchemaAnnotations annotations,
      String arguments,
      Optional<Path> saved) {
    return reading(
            file(path, schema, arguments, saved, annotations.fillsMerged()), schema, annotations)
        .checkingUnits(arguments);
  }

  /** The same for a model that has a second one for tables and rows without its text. */
  public static TableReader open(
      Path path,
      Schema schema,
      SchemaAnnotations annotations,
      String arguments,
      Optional<Path> saved,
      TextlessSchema textless) {
    TableFile file = file(path, schema, arguments, saved, annotations.fillsMerged());
    if (textless.answers(file.names())) {
      TableReader reader =
          reading(file, textless.schema(), textless.annotations()).checkingUnits(arguments);
      reader.lacksText = true;
      file.notes().warn(textless.lackingClause());
      return reader;
    }
    TableReader reader = reading(file, schema, annotations).checkingUnits(arguments);
    Supplier<TableReader> second =
        () -> new TableReader(file, textless.schema(), textless.annotations());
    if (textless.omitsSource() && textless.takesEmptyRows()) {
      // The second model answers for an unknown source, with a warning of its own
      reader.fields.allowAnyWord(Set.of(textless.omitted().get(0).name()));
    }
    reader.textlessRows = Optional.of(new TextlessRows(textless, reader.fields, second));
    return reader;
  }

  /** Reads rows that come from another program. */
  public static TableReader open(TypedRows rows, Schema schema, SchemaAnnotations annotations) {
    Notes notes = new Notes(Path.of(rows.name()));
    return reading(
        TableFile.of(rows.source(() -> {}), TableFormat.AUTO, notes), schema, annotations);
  }

  /** Refuses another program's table, or a fair sample of it, if a column is in another unit. */
  public static void checkUnits(
      TypedRows rows, Schema schema, SchemaAnnotations annotations, List<String> accepted) {
    try (TableReader reader = open(rows, schema, annotations)) {
      reader
          .file
          .rows()
          .forEach(row -> {
            reader.parseOrRefuse(row);
            reader.advice.check(row, reader.raw);
          });
      reader.advice.refuseOtherUnits(accepted, true);
    }
  }

  private TableReader checkingUnits(String arguments) {
    Optional<String> accept = Optional.ofNullable(TableFormat.arguments(arguments).get("accept"));
    unitCheck =
        () -> advice.refuseOtherUnits(accept.map(file.names()::split).orElse(List.of()), false);
    return this;
  }

  private static TableFile file(
      Path path, Schema schema, String arguments, Optional<Path> saved, boolean fillsMerged) {
    Map<String, String> given = TableFormat.arguments(arguments);
    given.remove("accept");
    Optional<String> named = Optional.ofNullable(given.remove("mapping"));
    if (named.isEmpty() && saved.isPresent()) {
      new Notes(path)
          .info("is read with the site's mapping; --table mapping:none reads it as it is");
    }
    Mapping mapping =
        Mapping.of(
            named.isEmpty()
                ? saved
                : named.filter(file -> !file.equals("none")).map(UserPath::parse));
    return Matching.open(
            path,
            TableFormat.of(given).fillingMerged(fillsMerged),
            schema,
            mapping.forInputsOf(schema),
            new Notes(path))
        .keepingEmptyRows();
  }

  /**
   * Visits the rows that a reader would encode, and parses only their labels.
   *
   * @return the kept columns
   */
  public static List<KeptColumn> labels(
      Path path,
      Schema schema,
      SchemaAnnotations annotations,
      String arguments,
      List<String> keep,
      LabelVisitor each) {
    try (TableFile file = file(path, schema, arguments, Optional.empty(), true);
        KeptColumns kept = new KeptColumns(file, schema, keep)) {
      Optional<Field> label = new Matching(file, schema, annotations).label();
      for (Row row = file.next(); row != null; row = file.next()) {
        each.accept(
            kept.next(row),
            label.isPresent() ? label(label.get(), row) : Double.NaN,
            label.isPresent() ? label.get().cell(row) : "");
      }
      return kept.columns();
    }
  }

  /** A prediction needs no label, and the caller counts the rows without one. */
  private static double label(Field field, Row row) {
    double value = field.readOrNaN(row);
    return field.placeholders().contains(value) ? Double.NaN : value;
  }

  private static TableReader reading(TableFile file, Schema schema, SchemaAnnotations annotations) {
    return Closing.onFailure(file::close, () -> new TableReader(file, schema, annotations));
  }

  /**
   * Encodes the next rows, one after the other.
   *
   * @return how many; fewer than asked for only at the end
   * @throws dev.garrison.core.UserException naming line and column of a mistake
   */
  public int read(float[] inputs, int maxRows) {
    for (int count = 0; count < maxRows; count++) {
      Row row = file.next();
      if (row == null) {
        unitCheck.run();
        fields.tell(file.notes(), true);
        fields.compareUnits(annotations);
        advice.checkColumns();
        textlessRows.ifPresent(rows -> rows.warn(file.notes()));
        file.notes().flush();
        return count;
      }
      parseOrRefuse(row);
      if (textlessRows.isPresent()) {
        textlessRows.get().add(count, row, raw);
      }
      advice.check(row, raw);
      if (!kept.isEmpty()) {
        keptCells.add(kept.next(row));
      }
      encoder.write(raw, fields.lastSparseCells(), inputs, count * encoder.width());
    }
    return maxRows;
  }

  /**
   * Holds some columns' cells of each row until {@link #nextKept} takes them. Call it before
   * reading rows.
   *
   * @param columns by name or position; each may be a list like a+b
   */
  public List<KeptColumn> keep(List<String> columns) {
    kept.close();
    kept = new KeptColumns(file, schema, columns);
    return kept.columns();
  }

  /** The kept cells of the next row among those that have been read. */
  public List<KeptCell> nextKept() {
    return kept.isEmpty() ? List.of() : keptCells.remove();
  }

  /** Returns whether the whole table is encoded by the {@link TextlessSchema}. */
  public boolean lacksText() {
    return lacksText;
  }

  /** Returns the latest batch's rows for the model without text, by their positions. Ask once. */
  public Map<Integer, float[]> takeTextlessRows() {
    return textlessRows.map(TextlessRows::takeBatch).orElse(Map.of());
  }

  /** Encodes a row that another reader has taken from the same file. */
  float[] encode(Row row) {
    parseOrRefuse(row);
    float[] inputs = new float[encoder.width()];
    encoder.write(raw, fields.lastSparseCells(), inputs, 0);
    return inputs;
  }

  private void parseOrRefuse(Row row) {
    try {
      parse(row);
    } catch (Mistake e) {
      throw mistakes.refusalFrom(row, e, this::parse);
    }
  }

  private void parse(Row row) throws Mistake {
    file.checkWidth(row);
    fields.checkLength(file, row);
    Mistake first = null;
    for (int k = 0; k < raw.length; k++) {
      Field field = fields.all().get(k);
      try {
        raw[k] = field.lacks(row) ? Double.NaN : field.read(row);
      } catch (Mistake e) {
        mistakes.addCell(field, row, e);
        first = first == null ? e : first;
      }
    }
    if (first != null) {
      throw first;
    }
    placeholders.blank(raw);
    encoder.check(row, raw, schema.label());
  }

  /** Returns the warnings about the rows read so far. */
  public ImmutableList<String> notes() {
    return file.notes().all();
  }

  @Override
  public void close() {
    kept.close();
    file.close();
  }
}
