package dev.garrison.data.tables;

import dev.garrison.core.Batch;
import dev.garrison.core.text.Phrases;
import dev.garrison.data.drift.InputDrift;
import dev.garrison.data.parquet.PartNames;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.tables.reading.BinaryFormat;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.FileFormat;
import dev.garrison.data.tables.reading.Mapping;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Mistake;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Row;
import dev.garrison.data.tables.reading.RowEncoder;
import dev.garrison.data.tables.reading.RowSource;
import dev.garrison.data.tables.reading.SourceColumn;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableFormat;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/** Reads the labelled files of a table under one schema, a row at a time. Immutable. */
public final class StreamedTable {
  private final Schema schema;
  private final SchemaAnnotations annotations;
  private final TableFormat format;
  private final TableInputs inputs;
  private final RowEncoder encoder;

  /** Takes the schema of a table. */
  public StreamedTable(Schema schema, SchemaAnnotations annotations, TableFormat format) {
    this.schema = schema;
    // A shard is one source, whatever its rows say
    this.annotations = annotations.withSourceColumn(Optional.empty());
    this.format = format.fillingMerged(annotations.fillsMerged());
    inputs = (TableInputs) schema.inputs();
    encoder = new RowEncoder(Set.of(), inputs);
  }

  static Optional<TableFile> part(Path root, Path path, TableFormat format, Notes notes) {
    Optional<RowSource> rows =
        FileFormat.of(path).flatMap(kind -> kind.openPart(root, path, notes));
    if (rows.isEmpty() && !PartNames.partition(root.relativize(path)).isEmpty()) {
      notes.warn("only Parquet files get columns from their folders' names");
    }
    return rows.map(source -> TableFile.of(source, format, notes));
  }

  static TableFile open(Path root, Path path, TableFormat format, Schema schema, Notes notes) {
    return part(root, path, format, notes)
        .orElseGet(() -> Matching.open(path, format, schema, Mapping.NONE, notes));
  }

  /** The number of a row's raw values: one per column, and the label. */
  public int width() {
    return inputs.columns().size() + 1;
  }

  /**
   * Hands over the raw values and the sparse cells of each row of a file below a folder.
   *
   * @param log gets the calls that log what was guessed or left out
   * @throws dev.garrison.core.UserException at the first mistake
   */
  public void read(
      Path root,
      Path path,
      Set<Long> skippedLines,
      Executor log,
      BiConsumer<double[], List<SparseCell>> sink) {
    Notes notes = new Notes(path, log);
    try (TableFile file = open(root, path, format, schema, notes).without(skippedLines)) {
      Fields fields = fields(file);
      RawRows reader = new RawRows(file, fields, inputs.missing());
      long dropped = 0;
      for (Row row = file.next(); row != null; row = file.next()) {
        try {
          Optional<double[]> values = reader.values(row);
          if (values.isPresent()) {
            encoder.check(row, values.get(), schema.label());
            sink.accept(values.get(), fields.lastSparseCells());
          } else {
            dropped++;
          }
        } catch (Mistake e) {
          throw reader.mistakes().refusalFrom(row, e, reader::values);
        }
      }
      if (dropped > 0) {
        notes.warnOfLoss(
            "drops %s for missing cells: %s", Phrases.count(dropped, "row"), fields.gaps());
      }
      fields.tellOfInputs(notes, inputs.missing());
      fields.compareUnits(annotations);
    }
  }

  private Fields fields(TableFile file) {
    Fields fields = new Matching(file, schema, annotations).fields(true);
    fields.checkConversions(file);
    return fields;
  }

  /** Returns an empty cell for each text column. */
  public List<SparseCell> emptySparseCells() {
    return encoder.emptySparseCells();
  }

  /** A new check for the raw values that {@link #read} hands over. */
  public InputDrift drift() {
    return ColumnMisfits.drift(schema, annotations, true);
  }

  /** Writes raw values into a batch as an example. */
  public void encode(double[] raw, List<SparseCell> sparse, Batch batch, int slot) {
    encoder.write(raw, sparse, batch.inputs(), slot * encoder.width());
    batch.targets()[slot] = RowEncoder.target(raw, schema.label());
  }

  /** Reads a whole table into memory, with its rows' sources if it has their column. */
  public Dataset load(Path path, Optional<String> sourceColumn) {
    Notes notes = new Notes(path);
    try (TableFile file = Matching.open(path, format, schema, Mapping.NONE, notes)) {
      Fields fields = fields(file);
      Optional<SourceColumn> source =
          sourceColumn.flatMap(name -> SourceColumn.ifPresent(file, name));
      Rows rows =
          new RawRows(file, fields, inputs.missing()).all(Optional.empty(), source, _ -> {});
      TableReview.ofFixedRows(fields, rows, notes, annotations.treatment());
      // Spark's own files come from the training table, whose audit names a source in another unit
      if (sourceColumn.isEmpty()
          || FileFormat.of(path).filter(BinaryFormat.class::isInstance).isEmpty()) {
        ColumnMisfits misfits = new ColumnMisfits();
        misfits.add(schema, annotations, fields, rows, notes);
        misfits.warnExceptOf(Set.of());
      }
      return new EncodedRows(rows, schema, annotations, new TableFindings(notes));
    }
  }
}
