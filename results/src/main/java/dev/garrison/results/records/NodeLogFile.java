package dev.garrison.results.records;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import dev.garrison.experiments.Evaluation;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * {@code node-log.csv}: a row for each node at each evaluation of a run without a server. One
 * thread at a time.
 */
public final class NodeLogFile {
  private static final String HEADER =
      "step,epoch,node,train_loss,train_accuracy,validation_loss,validation_accuracy,"
          + "test_loss,test_accuracy,l2,distance_to_mean,skipped_exchanges";
  private static final int TEST_ACCURACY = 8;

  /**
   * One node at one time.
   *
   * @param step rounds made
   * @param epoch the same in epochs
   * @param node its id
   * @param train on its own examples
   * @param validation on training examples that no node has; empty if there are none
   * @param test on the test examples
   * @param l2 half the squared norm of its model
   * @param distance from the mean model; empty if this process does not know that
   * @param skipped exchanges without an answer since its previous row
   */
  public record Row(
      long step,
      double epoch,
      int node,
      Evaluation train,
      Optional<Evaluation> validation,
      Evaluation test,
      double l2,
      OptionalDouble distance,
      long skipped) {}

  private final Path file;

  /**
   * Removes rows of rounds after {@code startStep}, since the run makes these again.
   *
   * @param dir the run's folder
   */
  public NodeLogFile(Path dir, long startStep) throws IOException {
    this.file = dir.resolve("node-log.csv");
    LineFiles.cutAfterStep(file, HEADER, startStep);
  }

  /** Appends rows. */
  public void append(List<Row> rows) throws IOException {
    try (BufferedWriter writer = LineFiles.append(file, HEADER)) {
      for (Row row : rows) {
        Joiner.on(',')
            .appendTo(
                writer,
                row.step(),
                (float) row.epoch(),
                row.node(),
                cells(row.train()),
                row.validation().map(NodeLogFile::cells).orElse(","),
                cells(row.test()),
                (float) row.l2(),
                cell(row.distance()),
                row.skipped())
            .write('\n');
      }
    }
  }

  /** The test accuracies of all nodes at all times; empty for a regression. */
  public ImmutableList<Point> accuracies() throws IOException {
    ImmutableList.Builder<Point> all = ImmutableList.builder();
    if (Files.exists(file)) {
      LineFiles.read(
          file,
          line -> {
            List<String> cells = Splitter.on(',').splitToList(line);
            if (!line.equals(HEADER) && !cells.get(TEST_ACCURACY).isEmpty()) {
              all.add(
                  new Point(
                      Long.parseLong(cells.get(0)), Double.parseDouble(cells.get(TEST_ACCURACY))));
            }
          });
    }
    return all.build();
  }

  private static String cells(Evaluation evaluation) {
    return (float) evaluation.loss() + "," + cell(evaluation.accuracy());
  }

  private static String cell(OptionalDouble value) {
    return value.isPresent() ? Float.toString((float) value.getAsDouble()) : "";
  }
}
