package dev.garrison.tools.plot;

import dev.garrison.core.UserException;
import dev.garrison.core.files.UncheckedIo;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A row in a CSV file of {@code bin/signsgd}: a metric on training and test examples. */
record EpochRow(int epoch, double training, double test) {
  /**
   * Reads a file that a run may still be writing, up to its last complete line.
   *
   * @return no rows if there is no file
   * @throws UserException if the file has another format
   */
  static List<EpochRow> read(Path file) {
    if (!Files.exists(file)) {
      return List.of();
    }
    String text = UncheckedIo.get(() -> Files.readString(file));
    List<String> lines = text.substring(0, text.lastIndexOf('\n') + 1).lines().toList();
    if (lines.isEmpty() || !lines.get(0).matches("Epoch,Training \\w+,Test \\w+")) {
      throw notATable(file);
    }
    try {
      return lines.stream().skip(1).map(EpochRow::parse).toList();
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      throw notATable(file);
    }
  }

  private static EpochRow parse(String line) {
    String[] cells = line.split(",", -1);
    return new EpochRow(
        Integer.parseInt(cells[0]), Double.parseDouble(cells[1]), Double.parseDouble(cells[2]));
  }

  private static UserException notATable(Path file) {
    return new UserException(file + ": not a table of bin/signsgd; make the run again");
  }
}
