package dev.garrison.experiments.datasets;

import dev.garrison.core.Arg;
import dev.garrison.core.UserException;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * What a user says about a table in a file. Immutable.
 *
 * @param file of the table
 * @param label column that a model is to tell, by name, by number from 0 on, or {@code last}
 * @param header whether the first row holds the columns' names
 * @param testFile table of the test rows
 * @param testShare of the rows that become test rows, if they are not in a file of their own
 * @param dataSeed of which rows those are
 * @param task what the label is
 * @param missing what becomes of rows with empty cells
 * @param separator between cells
 */
public record CsvChoices(
    @Arg(
            name = "file",
            help =
                "the table: text (also with gzip), an .xlsx workbook, or a Parquet file or folder")
        Path file,
    @Arg(
            name = "label",
            value = TableRequest.SCHEMAS_LABEL,
            help =
                "column to predict: its name, its number from 0 on, or last; required without a schema")
        String label,
    @Arg(
            name = "header",
            value = "auto",
            help = "whether the first row holds the columns' names; auto looks at it")
        Header header,
    @Arg(name = "test-file", help = "table of the test rows; unset: a share of the rows of file")
        Optional<Path> testFile,
    @Arg(
            name = "test-share",
            min = 0.01,
            max = 0.99,
            help = "share of the rows held out for testing; unset: 0.2")
        OptionalDouble testShare,
    @Arg(
            name = "data-seed",
            value = "1",
            help = "seed of the test split, independent of the run's seed")
        long dataSeed,
    @Arg(
            name = "task",
            value = "auto",
            help =
                "what the label is: a class or a real value; auto: a class if it is a word or one"
                    + " of at most 20 whole numbers")
        Task task,
    @Arg(
            name = "missing",
            value = "refuse",
            help =
                "missing cells: refuse the table (or do as a schema says), take the column's mean and drop rows without a label, or drop their rows")
        TableInputs.Missing missing,
    @Arg(name = "separator", value = "auto", help = "between cells; auto looks at the first lines")
        Separator separator) {
  private static final double USUAL_TEST_SHARE = 0.2;

  /** Whether the first row holds names. */
  public enum Header {
    TRUE,
    FALSE,
    AUTO
  }

  /** What a model is to tell. */
  public enum Task {
    AUTO,
    CLASSIFICATION,
    REGRESSION
  }

  /** What stands between cells. */
  public enum Separator {
    AUTO,
    COMMA,
    SEMICOLON,
    TAB,
    PIPE,
    SPACE
  }

  /** Refuses what would not act. */
  public CsvChoices {
    if (testFile.isPresent() && testShare.isPresent()) {
      throw new UserException("csv: test-file and test-share: expected one of them, got both");
    }
  }

  double testShareOrUsual() {
    return testShare.orElse(USUAL_TEST_SHARE);
  }
}
