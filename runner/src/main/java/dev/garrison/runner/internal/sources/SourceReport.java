package dev.garrison.runner.internal.sources;

import com.google.common.collect.Streams;
import dev.garrison.core.internal.Escape;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.internal.sources.Diagnosis;
import dev.garrison.experiments.internal.sources.SourceFinding;
import dev.garrison.runner.internal.DurableFiles;
import dev.garrison.runner.internal.scores.Metric;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a run concludes about its sources. It is the key {@code sources} of {@code outcome.json}.
 *
 * @param tolerated how many sources may be bad, whichever they are
 * @param protection a clause on what the run tolerates
 * @param suspects the names of the faulty sources
 * @param metric what the scores are, like accuracy
 * @param scores on all test rows, and then without those of the suspects if they have any
 * @param command trains without the suspects; null if there are none, or no command can
 * @param ranking all sources, the most suspicious first
 */
@Internal
public record SourceReport(
    int tolerated,
    String protection,
    List<String> suspects,
    String metric,
    List<Score> scores,
    String command,
    List<Entry> ranking) {
  /** The ranking's file in a run's folder. */
  public static final String FILE = "source-findings.csv";

  private static final int MAX_LINES = 10;

  /**
   * The scores on some test rows, which are null if they are unknown or not finite.
   *
   * @param on {@link #ALL} or {@link #UNSUSPECTED}
   * @param pooled that of plain training on the pooled rows
   */
  @Internal
  public record Score(String on, long rows, Double model, Double pooled) {
    public static final String ALL = "all";
    public static final String UNSUSPECTED = "unsuspected";
  }

  /**
   * A {@link SourceFinding} as it is stored. The worker is null unless exactly one has its rows.
   */
  @Internal
  public record Entry(
      String name,
      long rows,
      Integer worker,
      String finding,
      boolean faulty,
      double strength,
      double agreement,
      String evidence) {
    /** Refuses an entry of a damaged file. */
    public Entry {
      Objects.requireNonNull(name);
      Objects.requireNonNull(evidence);
      Objects.requireNonNull(Diagnosis.ofKey(finding));
    }

    /** Rounds the figures to three decimals. */
    public static Entry of(SourceFinding source, Optional<Integer> worker) {
      return new Entry(
          source.name(),
          source.rows(),
          worker.orElse(null),
          source.diagnosis().key(),
          source.isFaulty(),
          Math.round(1000 * source.strength()) / 1000.0,
          Math.round(1000 * source.agreement()) / 1000.0,
          source.evidence());
    }

    public Diagnosis diagnosis() {
      return Diagnosis.ofKey(finding);
    }
  }

  /** Refuses the contents of a damaged file. */
  public SourceReport {
    Objects.requireNonNull(protection);
    Objects.requireNonNull(metric);
    suspects = List.copyOf(suspects);
    scores = List.copyOf(scores);
    ranking = List.copyOf(ranking);
  }

  private long count(Diagnosis diagnosis) {
    return ranking.stream().filter(source -> source.diagnosis() == diagnosis).count();
  }

  /** Returns a clause that accounts for every source, and clears none that was not checked. */
  public String headline() {
    List<String> parts = new ArrayList<>();
    add(parts, suspects.size(), "looks faulty", "look faulty");
    add(parts, count(Diagnosis.DIFFERS), "differs", "differ");
    add(
        parts,
        count(Diagnosis.CONSISTENT),
        "is consistent with the others",
        "are consistent with the others");
    add(parts, count(Diagnosis.TOO_SMALL), "is too small to judge", "are too small to judge");
    add(parts, count(Diagnosis.NOT_JUDGED), "could not be judged", "could not be judged");
    return "of " + ranking.size() + " sources, " + String.join(", ", parts);
  }

  private static void add(List<String> parts, long count, String singular, String plural) {
    if (count > 0) {
      parts.add(count + " " + (count == 1 ? singular : plural));
    }
  }

  /** Returns a clause for each of the first sources that look faulty or differ. */
  public List<String> findingLines() {
    long notable = suspects.size() + count(Diagnosis.DIFFERS);
    return Stream.concat(
            ranking.stream()
                .limit(Math.min(MAX_LINES, notable))
                .map(
                    source ->
                        "\"%s\" (%s rows) %s: %s"
                            .formatted(
                                Escape.excerpt(source.name()),
                                source.rows(),
                                source.faulty() ? "looks faulty" : "differs",
                                source.evidence())),
            Stream.of(FILE + " has " + (notable - MAX_LINES) + " more")
                .filter(line -> notable > MAX_LINES))
        .toList();
  }

  /** Returns a clause for each of the scores. */
  public List<String> scoreLines() {
    return scores.stream()
        .map(
            score ->
                "%s %s on %s%s"
                    .formatted(
                        metric,
                        format(score.model()),
                        Score.ALL.equals(score.on())
                            ? "all " + score.rows() + " test rows"
                            : "the " + score.rows() + " test rows of unsuspected sources",
                        score.pooled() == null
                            ? ""
                            : "; plain pooled training scores " + format(score.pooled())))
        .toList();
  }

  private String format(Double score) {
    return score == null
        ? "unknown"
        : (metric.equals(Metric.RMSE.label()) ? Metric.RMSE : Metric.ACCURACY).format(score);
  }

  /** Returns the lines for the console. */
  public List<String> lines() {
    return Streams.concat(
            Stream.of(headline()),
            findingLines().stream(),
            Stream.of(protection),
            scoreLines().stream(),
            Stream.ofNullable(command).map("to train without the suspects: "::concat))
        .toList();
  }

  /** Writes {@link #FILE}. */
  public void writeCsv(Path dir) throws IOException {
    StringBuilder text =
        new StringBuilder("rank,source,rows,worker,finding,faulty,strength,agreement,evidence\n");
    int rank = 0;
    for (Entry source : ranking) {
      text.append(
              Escape.csvRow(
                  Stream.<Object>of(
                          ++rank,
                          source.name(),
                          source.rows(),
                          source.worker(),
                          source.finding(),
                          source.faulty(),
                          source.strength(),
                          source.agreement(),
                          source.evidence())
                      .map(cell -> Objects.toString(cell, ""))
                      .toList()))
          .append('\n');
    }
    DurableFiles.write(dir.resolve(FILE), text.toString());
  }
}
