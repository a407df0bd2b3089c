package dev.garrison.data.tables;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Doubles;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.data.sparse.SparseCell;
import dev.garrison.data.tables.reading.Matching;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.RowEncoder;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.DatasetFingerprint;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/**
 * A table's rows. Those of a large one are encoded as they are read, so a category takes one value
 * in memory. Immutable.
 */
final class EncodedRows implements Dataset {
  private static final int MOST_STORED_INPUTS = 1 << 21;

  private final Rows examples;
  private final List<double[]> rows;
  private final DataShape shape;
  private final Label label;
  private final Schema schema;
  private final SchemaAnnotations annotations;
  private final RowEncoder encoder;
  private final TableFindings findings;

  /** The inputs of all rows; empty if they are too many. */
  private final float[] stored;

  private final Supplier<Optional<RowSources>> sources;

  /** Takes the rows of {@link RawRows} over, with words numbered as in the schema. */
  EncodedRows(Rows examples, Schema schema, SchemaAnnotations annotations, TableFindings findings) {
    this.annotations = annotations;
    this.examples = examples;
    this.findings = findings;
    Notes notes = findings.notes();
    rows = examples.values();
    shape = schema.shape();
    label = schema.label();
    this.schema = schema;
    encoder = new RowEncoder(annotations.constantWords(), Matching.table(schema, notes));
    sources = findSources();
    long inputs = (long) rows.size() * encoder.width();
    stored = new float[inputs <= MOST_STORED_INPUTS ? (int) inputs : 0];
    for (int i = 0; i < rows.size(); i++) {
      Optional<String> overflow = encoder.overflow(rows.get(i), label);
      if (overflow.isPresent()) {
        throw notes.refusal(overflow.get());
      }
      if (stored.length > 0) {
        encoder.write(rows.get(i), examples.sparseCells(i), stored, i * encoder.width());
      }
    }
  }

  /**
   * If the source is an input, names the rows without it as the origin, so that those are judged. A
   * model that knows the source would learn its faults.
   */
  private Supplier<Optional<RowSources>> findSources() {
    TableInputs table = (TableInputs) schema.inputs();
    Optional<Column> input =
        table.columns().stream()
            .filter(column -> findings.sourceInput().equals(Optional.of(column.name())))
            .findFirst();
    // Only a trial without a table's text can leave the source as the only input
    if (input.isEmpty() || input.get().width() == table.width()) {
      return examples::sources;
    }
    return Suppliers.memoize(
        () -> examples.sources().map(all -> all.takenFrom(withoutColumn(input.get()))));
  }

  /** Returns the same rows and split keys without a column, which is not the only input. */
  EncodedRows withoutColumn(Column column) {
    TableInputs table = (TableInputs) schema.inputs();
    int position = table.columns().indexOf(column);
    int cell = table.textColumns().indexOf(column);
    List<double[]> values =
        rows.stream().map(row -> Doubles.toArray(without(Doubles.asList(row), position))).toList();
    List<List<SparseCell>> sparse =
        cell < 0
            ? examples.sparse()
            : List.copyOf(Lists.transform(examples.sparse(), cells -> without(cells, cell)));
    TableInputs inputs = table.withColumns(without(table.columns(), position));
    return new EncodedRows(
        examples.with(values, sparse), new Schema(inputs, label), annotations, findings);
  }

  private static <T> ImmutableList<T> without(List<T> list, int index) {
    return ImmutableList.copyOf(
        Iterables.concat(list.subList(0, index), list.subList(index + 1, list.size())));
  }

  /** Returns the rows' lines, keys and sources, which take little memory. */
  Rows withoutValues() {
    return examples.with(List.of(), List.of());
  }

  TableFindings findings() {
    return findings;
  }

  Schema tableSchema() {
    return schema;
  }

  @Override
  public DataShape shape() {
    return shape;
  }

  /** Findings about sources name columns and classes. Other tables keep the released answer. */
  @Override
  public Schema schema() {
    return examples.sources().isPresent() ? schema : Dataset.super.schema();
  }

  @Override
  public SchemaAnnotations annotations() {
    return annotations;
  }

  @Override
  public int size() {
    return rows.size();
  }

  @Override
  public void read(int index, Batch batch, int slot) {
    int width = encoder.width();
    if (stored.length > 0) {
      System.arraycopy(stored, index * width, batch.inputs(), slot * width, width);
    } else {
      encoder.write(rows.get(index), examples.sparseCells(index), batch.inputs(), slot * width);
    }
    batch.targets()[slot] = target(index);
  }

  @Override
  public float target(int index) {
    return RowEncoder.target(rows.get(index), label);
  }

  @Override
  public Optional<String> source(int index) {
    return Optional.of(Long.toString(examples.lines().get(index)));
  }

  @Override
  public Optional<double[]> cells(int index) {
    return Optional.of(rows.get(index));
  }

  @Override
  public OptionalLong splitKey(int index) {
    return examples.keys().isEmpty()
        ? OptionalLong.empty()
        : OptionalLong.of(examples.keys().get(index));
  }

  @Override
  public OptionalDouble time(int index) {
    return examples.times().isEmpty()
        ? OptionalDouble.empty()
        : OptionalDouble.of(examples.times().get(index));
  }

  @Override
  public Optional<RowSources> rowSources() {
    return sources.get();
  }

  private void hashInputs(Hasher contents) {
    float[] inputs = new float[encoder.width()];
    ByteBuffer bytes =
        ByteBuffer.allocate(Float.BYTES * inputs.length).order(ByteOrder.LITTLE_ENDIAN);
    for (double[] row : rows) {
      encoder.write(row, List.of(), inputs, 0);
      bytes.clear().asFloatBuffer().put(inputs);
      contents.putBytes(bytes);
    }
  }

  /**
   * Hashes every encoded input, as a dataset that stores them does. Sparse rows are too wide for
   * that, so their schema and raw values stand in.
   */
  @Override
  public DatasetFingerprint fingerprint() {
    Hasher contents = Hashing.murmur3_128().newHasher();
    if (((TableInputs) schema.inputs()).textColumns().isEmpty()) {
      hashInputs(contents);
    } else {
      contents.putUnencodedChars(schema.digest());
      rows.stream()
          .flatMapToDouble(DoubleStream::of)
          .forEachOrdered(value -> contents.putLong(Double.doubleToLongBits(value)));
    }
    examples.sources().ifPresent(sources -> sources.addTo(contents));
    return DatasetFingerprint.of(
        this,
        label instanceof Label.Classes classes ? classes.names() : List.of(),
        contents.hash());
  }
}
