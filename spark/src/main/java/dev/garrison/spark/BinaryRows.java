package dev.garrison.spark;

import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.apache.spark.sql.Row;
import org.apache.spark.sql.types.DataTypes;
import org.apache.spark.sql.types.StructField;

/**
 * The rows of an estimator, as {@link Cells} in the files of Garrison's {@code BinaryFormat}.
 * Spark's row has the inputs, the label and any source. The source is encoded first, where it is
 * found quickly.
 */
final class BinaryRows implements RowFormat {
  private static final long serialVersionUID = 1L;
  private static final String SIGNATURE = "\0GROWS\0\1";

  private final Installation programs;
  private final ArrayList<Feature> features;
  private final boolean classifier;
  private final byte[] header;
  private transient volatile UnaryOperator<String> normalizer;
  private transient volatile Function<ByteBuffer, Object[]> decoder;

  /** Takes the columns of the file, of which the label is the last. */
  BinaryRows(
      Installation programs, List<StructField> fields, List<Feature> features, boolean classifier) {
    this.programs = programs;
    this.features = new ArrayList<>(features);
    this.classifier = classifier;
    List<StructField> stated = new ArrayList<>(fields);
    if (classifier) {
      // A class is known by its name, whatever its type was
      String label = stated.remove(stated.size() - 1).name();
      stated.add(DataTypes.createStructField(label, DataTypes.NullType, true));
    }
    header = Cells.header(stated);
  }

  @Override
  public byte[] encode(Row row) {
    Cells cells = new Cells();
    int label = features.size();
    if (row.size() > label + 1) {
      if (normalizer == null) {
        normalizer = programs.library().normalizer();
      }
      cells.add(normalizer.apply(Cells.text(row.get(label + 1))));
    }
    return cells
        .addInputs(row, features)
        .add(classifier ? Cells.text(row.get(label)) : row.get(label))
        .toBytes();
  }

  @Override
  public List<Object> decode(ByteBuffer cells) {
    if (decoder == null) {
      decoder = programs.library().decoder();
    }
    return Arrays.asList(decoder.apply(cells));
  }

  @Override
  public String extension() {
    return ".rows";
  }

  @Override
  public String notation() {
    return ",decimal:point";
  }

  @Override
  public void writeHeader(DataOutputStream out) throws IOException {
    out.writeBytes(SIGNATURE);
    writeRow(ByteBuffer.wrap(header), out);
  }

  @Override
  public void writeRow(ByteBuffer cells, DataOutputStream out) throws IOException {
    out.writeInt(cells.remaining());
    out.write(cells.array(), cells.arrayOffset() + cells.position(), cells.remaining());
  }

  @Override
  public void writeEnd(DataOutputStream out) throws IOException {
    out.writeInt(0);
  }
}
