package dev.garrison.compare.redteam;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dev.garrison.compare.output.TextTable;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/** A line for each trial that has a {@link Detail}. An undefined rate is an empty cell. */
final class DetailsFile {
  static final String NAME = "redteam-details.csv";

  private static final String BETWEEN_REMARKS = "; ";
  private static final CSVFormat FORMAT =
      CSVFormat.RFC4180.builder().setRecordSeparator('\n').get();
  private static final ImmutableList<String> HEADER =
      ImmutableList.of("attack", "seed", "attack_success", "clean_success", "remarks");

  /** A further column, only where a trigger was chosen. */
  private static final String CHOSEN = "chosen";

  /** A further column, only for an ensemble. */
  private static final String CEILING = "ceiling";

  private DetailsFile() {}

  /** Writes nothing if no trial has a detail. */
  static void write(Path dir, List<Trial> trials) throws IOException {
    List<List<String>> rows = new ArrayList<>();
    for (Trial trial : trials) {
      Detail detail = trial.detail();
      if (!detail.equals(Detail.NONE)) {
        rows.add(
            List.of(
                trial.key().attack(),
                Long.toString(trial.key().seed()),
                cell(detail.success()),
                cell(detail.baseline()),
                String.join(BETWEEN_REMARKS, detail.remarks()),
                detail.chosen(),
                cell(detail.ceiling())));
      }
    }
    if (!rows.isEmpty()) {
      List<String> further = List.of(CHOSEN, CEILING);
      TextTable table =
          new TextTable(ImmutableList.copyOf(Iterables.concat(HEADER, further)), rows)
              .withoutEmpty(further);
      StringBuilder text = new StringBuilder();
      FORMAT.print(text).printRecords(Iterables.concat(List.of(table.columns()), table.rows()));
      Durable.write(dir.resolve(NAME), text.toString());
    }
  }

  /**
   * The trials with their stored details.
   *
   * @throws UserException if the file is damaged
   */
  static ImmutableList<Trial> read(Path dir, List<Trial> trials) {
    Path file = dir.resolve(NAME);
    Map<TrialKey, Detail> details = new HashMap<>();
    if (Files.exists(file)) {
      try (CSVParser lines = CSVParser.parse(file, UTF_8, FORMAT.builder().setHeader().get())) {
        for (CSVRecord line : lines) {
          List<String> cells = HEADER.stream().map(line::get).toList();
          details.put(
              new TrialKey(cells.get(0), Long.parseLong(cells.get(1))),
              new Detail(
                  rate(cells.get(2)),
                  rate(cells.get(3)),
                  Splitter.on(BETWEEN_REMARKS).omitEmptyStrings().splitToList(cells.get(4)),
                  line.isMapped(CHOSEN) ? line.get(CHOSEN) : "",
                  rate(line.isMapped(CEILING) ? line.get(CEILING) : "")));
        }
      } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
        throw new UserException(
            file + ": not what a red team writes; restore it, or give --overwrite", e);
      }
    }
    return trials.stream()
        .map(trial -> trial.with(details.getOrDefault(trial.key(), Detail.NONE)))
        .collect(ImmutableList.toImmutableList());
  }

  private static String cell(double rate) {
    return Double.isNaN(rate) ? "" : Double.toString(rate);
  }

  private static double rate(String cell) {
    return cell.isEmpty() ? Double.NaN : Double.parseDouble(cell);
  }
}
