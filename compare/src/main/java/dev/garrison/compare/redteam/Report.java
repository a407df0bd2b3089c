package dev.garrison.compare.redteam;

import dev.garrison.compare.output.TextTable;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.results.figures.FigureFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes the results of a red team: {@code redteam.csv} with a line per run, {@code
 * redteam-attacks.csv} with a line per attack, {@code redteam-scores.csv} with the chosen score,
 * {@code redteam-verdict.csv} with a line per defence, the heat map {@code redteam.png} and {@code
 * redteam.svg}, and the page {@code redteam.html}. Replaces existing files.
 *
 * @param command the command line, so that it can be repeated
 * @param defence the attacked defence
 * @param summaries what each attack does
 * @param limits sentences on what the results show, and what they do not
 */
record Report(
    Standings standings,
    String command,
    DefenceText defence,
    Map<String, String> summaries,
    List<String> limits) {
  /** The file with a line per run. */
  static final String RUNS = "redteam.csv";

  /** The page, which holds the whole report. */
  static final String PAGE = "redteam.html";

  private static final String ATTACKS = "redteam-attacks.csv";
  private static final String SCORES = "redteam-scores.csv";
  private static final String VERDICT = "redteam-verdict.csv";
  private static final String PICTURE = "redteam";
  private static final String PNG = PICTURE + ".png";
  private static final String SVG = PICTURE + ".svg";

  /** The files that a report may have, that of the runs first. */
  static List<Path> files(Path dir) {
    return Stream.of(
            RUNS,
            ATTACKS,
            PNG,
            SVG,
            PAGE,
            DetailsFile.NAME,
            SCORES,
            VERDICT,
            ScoresFile.NAME,
            Setting.FILE)
        .map(dir::resolve)
        .toList();
  }

  /** Deletes the files of an earlier report. */
  static void delete(Path dir) throws IOException {
    for (Path file : files(dir)) {
      Files.deleteIfExists(file);
    }
  }

  Findings findings() {
    return standings.own().findings();
  }

  /**
   * @param dir must exist
   * @param warnings called if this Java cannot draw; the other files are still written
   */
  void write(Path dir, Consumer<String> warnings) throws IOException {
    Findings findings = findings();
    // Write the numbers first: they took longest to compute
    findings.scores().write(dir);
    Findings usual = findings.byUsualScore();
    Durable.write(dir.resolve(RUNS), CsvTables.runs(usual.trials()));
    DetailsFile.write(dir, findings.trials());
    Durable.write(dir.resolve(ATTACKS), CsvTables.attacks(usual.rows()));
    Durable.write(dir.resolve(SCORES), new CostTables(findings).runs().in(TextTable.Format.CSV));
    Durable.write(dir.resolve(VERDICT), standings.data().in(TextTable.Format.CSV));
    Files.deleteIfExists(dir.resolve(PNG));
    Files.deleteIfExists(dir.resolve(SVG));
    Durable.write(dir.resolve(PAGE), Page.html(this, picture(dir, warnings)));
  }

  /** The content of the heat map's SVG file; empty if this Java cannot draw. */
  private Optional<byte[]> picture(Path dir, Consumer<String> warnings) throws IOException {
    try {
      FigureFile.write(
          dir.resolve(PICTURE),
          () ->
              AccuracyMap.of(
                  findings().rows(),
                  findings().seeds(),
                  defence
                      + new CostTables(findings()).constant().map(note -> "\n" + note).orElse("")));
      return Optional.of(Files.readAllBytes(dir.resolve(SVG)));
    } catch (UserException e) {
      warnings.accept("warn: no heat map: " + e.getMessage());
      return Optional.empty();
    }
  }
}
