package dev.garrison.compare.redteam;

import dev.garrison.compare.output.TextTable;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.results.figures.FigureFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes the results of a red team: {@code redteam.csv} with a line per run, {@code
 * redteam-attacks.csv} with a line per attack, {@code redteam-scores.csv} with the chosen score,
 * the heat map {@code redteam.png} and {@code redteam.svg}, and the page {@code redteam.html}.
 * Replaces existing files.
 *
 * @param command the command line, so that it can be repeated
 * @param defence the attacked defence
 */
record Report(Findings findings, String command, DefenceText defence) {
  /** The file with a line per run. */
  static final String RUNS = "redteam.csv";

  private static final String ATTACKS = "redteam-attacks.csv";
  private static final String SCORES = "redteam-scores.csv";
  private static final String PICTURE = "redteam";
  private static final String PNG = PICTURE + ".png";
  private static final String SVG = PICTURE + ".svg";
  private static final String PAGE = "redteam.html";

  /** The files that a report may have, that of the runs first. */
  static List<Path> files(Path dir) {
    return Stream.of(
            RUNS, ATTACKS, PNG, SVG, PAGE, DetailsFile.NAME, SCORES, ScoresFile.NAME, Setting.FILE)
        .map(dir::resolve)
        .toList();
  }

  /** Deletes the files of an earlier report. */
  static void delete(Path dir) throws IOException {
    for (Path file : files(dir)) {
      Files.deleteIfExists(file);
    }
  }

  /**
   * @param dir must exist
   * @param warnings called if this Java cannot draw; the other files are still written
   */
  void write(Path dir, Consumer<String> warnings) throws IOException {
    // Write the numbers first: they took longest to compute
    findings.scores().write(dir);
    Findings usual = findings.byUsualScore();
    Durable.write(dir.resolve(RUNS), CsvTables.runs(usual.trials()));
    DetailsFile.write(dir, findings.trials());
    Durable.write(dir.resolve(ATTACKS), CsvTables.attacks(usual.rows()));
    Durable.write(dir.resolve(SCORES), new CostTables(findings).runs().in(TextTable.Format.CSV));
    Files.deleteIfExists(dir.resolve(PNG));
    Files.deleteIfExists(dir.resolve(SVG));
    Durable.write(dir.resolve(PAGE), Page.html(findings, command, defence, picture(dir, warnings)));
  }

  /** The content of the heat map's SVG file; empty if this Java cannot draw. */
  private Optional<byte[]> picture(Path dir, Consumer<String> warnings) throws IOException {
    try {
      FigureFile.write(
          dir.resolve(PICTURE),
          () ->
              AccuracyMap.of(
                  findings.rows(),
                  findings.seeds(),
                  defence
                      + new CostTables(findings)
                          .notes().stream()
                              .limit(Double.isNaN(findings.constant()) ? 0 : 1)
                              .map(note -> "\n" + note)
                              .collect(Collectors.joining())));
      return Optional.of(Files.readAllBytes(dir.resolve(SVG)));
    } catch (UserException e) {
      warnings.accept("warn: no heat map: " + e.getMessage());
      return Optional.empty();
    }
  }
}
