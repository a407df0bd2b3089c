package dev.garrison.experiments.datasets;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.ArrayLength;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.internal.Draws;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A table in a file as examples: numbers standardized, words one-hot, both as the training rows
 * have them; the label is a class, or a real value that is standardized too. Kept in memory.
 */
public final class CsvTable {
  private static final Logger LOG = LogManager.getLogger();

  /** A column of names or of dates has about as many words as there are rows. */
  private static final int MOST_WORDS = 1000;

  private final CsvFile file;
  private final CsvColumns columns;

  private CsvTable(CsvFile file, CsvColumns columns) {
    this.file = file;
    this.columns = columns;
  }

  /**
   * Reads the table, twice: first to see what its columns hold.
   *
   * @throws UserException naming file and line of a mistake, and what to do
   */
  public static Split load(CsvChoices choices) {
    CsvFile file = CsvFile.open(choices.file(), choices.separator());
    CsvColumns columns = CsvColumns.of(file, choices);
    List<double[]> rows = CsvRows.read(file, columns, choices.missing(), true);
    CsvTable table = new CsvTable(file, columns);
    if (choices.testFile().isEmpty()) {
      return table.drawn(rows, choices);
    }
    CsvFile tests = CsvFile.open(choices.testFile().get(), choices.separator());
    return table.split(rows, CsvRows.read(tests, columns, choices.missing(), false));
  }

  /** Takes test rows out at random; the others stay in their order, and so do these. */
  private Split drawn(List<double[]> rows, CsvChoices choices) {
    int size = rows.size();
    if (size < 2) {
      throw new UserException(
          "csv: " + file + ": has one row, at least 2 are needed: one is for tests; add some");
    }
    int tests = (int) Math.round(choices.testShareOrUsual() * size);
    int[] order = IntStream.range(0, size).toArray();
    Draws.shuffle(order, new Seed(choices.dataSeed()).derive("test rows").random());
    int cut = Math.min(Math.max(tests, 1), size - 1);
    return split(rows(rows, order, cut, size), rows(rows, order, 0, cut));
  }

  private static List<double[]> rows(List<double[]> rows, int[] order, int from, int to) {
    return IntStream.of(Arrays.copyOfRange(order, from, to)).sorted().mapToObj(rows::get).toList();
  }

  private Split split(List<double[]> train, List<double[]> test) {
    List<CellEncoding> encodings = new ArrayList<>();
    for (int k = 0; k < columns.all().size(); k++) {
      if (k != columns.label()) {
        encodings.add(encoding(train, test, k));
      }
    }
    int width = encodings.stream().mapToInt(CellEncoding::width).sum();
    CsvLabel label = CsvLabel.of(file, columns, train);
    DataShape shape = new DataShape(ImmutableList.of(width), label.names().size());
    LOG.info(
        "csv: {}: {} training and {} test rows; {} inputs from {} columns; label: {}, {}",
        file,
        train.size(),
        test.size(),
        width,
        encodings.size(),
        columns.all().get(columns.label()),
        label);
    return new Split(
        dataset(train, shape, encodings, label),
        dataset(test, shape, encodings, label),
        Optional.of(file.path()));
  }

  private CellEncoding encoding(List<double[]> train, List<double[]> test, int index) {
    CsvColumn column = columns.all().get(index);
    if (column.ofNumbers()) {
      return Standardization.of(train, index);
    }
    OneHot oneHot = OneHot.of(train, index, column.words().size());
    if (oneHot.width() > MOST_WORDS) {
      throw new UserException(
          "csv: %s: %s: has %d different words, at most %d can be inputs; remove the column, or group its words"
              .formatted(file, column, oneHot.width(), MOST_WORDS));
    }
    test.stream()
        .filter(row -> oneHot.isUnseen(row[index]))
        .findFirst()
        .ifPresent(
            row ->
                LOG.warn(
                    "csv: {}: {}: test rows have words that no training row has, such as \"{}\"; they count as none",
                    file,
                    column,
                    column.words().get((int) row[index])));
    return oneHot;
  }

  private TableDataset dataset(
      List<double[]> rows, DataShape shape, List<CellEncoding> encodings, CsvLabel label) {
    int width = shape.features();
    float[] inputs =
        new float
            [ArrayLength.of(
                () -> "csv: " + file + ": is too large; take fewer rows", rows.size(), width)];
    float[] targets = new float[rows.size()];
    for (int i = 0; i < targets.length; i++) {
      double[] row = rows.get(i);
      int at = i * width;
      int column = 0;
      for (CellEncoding encoding : encodings) {
        column += column == columns.label() ? 1 : 0;
        encoding.write(row[column++], inputs, at);
        at += encoding.width();
      }
      targets[i] = label.target(row[columns.label()]);
    }
    return new TableDataset(shape, inputs, targets, label.names());
  }
}
