package dev.garrison.runner.sources;

import com.google.common.collect.Streams;
import com.google.gson.annotations.SerializedName;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.core.text.Escape;
import dev.garrison.data.sources.Diagnosis;
import dev.garrison.data.sources.SourceFinding;
import dev.garrison.data.sources.SourceList;
import dev.garrison.data.statistics.Medians;
import dev.garrison.results.scores.Metric;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * What a run concludes about its sources. It is the key {@code sources} of {@code outcome.json}.
 *
 * @param tolerated how many sources may be bad, whichever they are
 * @param protection a clause on what the run tolerates
 * @param suspects the names of the faulty sources
 * @param metric what the scores are, like accuracy
 * @param scores on all test rows, and then without those of the suspects if they have any
 * @param median the score of the median source on its held-out rows; null if few have enough
 * @param command trains without the suspects; null if there are none, or no command can
 * @param ranking all sources, the most suspicious first
 */
public record SourceReport(
    int tolerated,
    String protection,
    List<String> suspects,
    String metric,
    List<Score> scores,
    @Json.Default Double median,
    @Json.Default String command,
    List<Entry> ranking) {
  /** The ranking's file in a run's folder. */
  public static final String FILE = "source-findings.csv";

  private static final int MAX_LINES = 10;
  private static final int WORST_SOURCES = 3;

  /** A source with fewer rows is neither among the worst ones, nor a part of the median. */
  private static final int MIN_ROWS = 10;

  /**
   * The error of the run's model on one source's held-out rows.
   *
   * @param error the RMSE, or the share of wrong classes
   * @param standardError of that error
   */
  public record HeldOut(long rows, double error, double standardError) {
    /** Returns whether enough rows have at least twice the median source's error. */
    public boolean isFarAbove(double median) {
      return rows >= MIN_ROWS && error > 0 && error >= 2 * median;
    }

    /** Returns whether chance, like one storm among a dozen days, does not explain the excess. */
    public boolean isClearlyAbove(double median) {
      return error - median > 3 * standardError;
    }
  }

  /**
   * The scores on some test rows, which are null if they are unknown or not finite.
   *
   * @param on {@link #ALL} or {@link #UNSUSPECTED}
   * @param pooled that of plain training on the pooled rows
   */
  public record Score(
      String on, long rows, @Json.Default Double model, @Json.Default Double pooled) {
    public static final String ALL = "all";
    public static final String UNSUSPECTED = "unsuspected";
  }

  /**
   * A {@link SourceFinding} as it is stored. The worker is null unless exactly one has its rows,
   * and the error is null without held-out rows. Their number is null in an outcome of format 2.
   */
  public record Entry(
      String name,
      long rows,
      @Json.Default Integer worker,
      String finding,
      boolean faulty,
      double strength,
      double agreement,
      String evidence,
      @SerializedName("held-out-rows") @Json.Default Long heldOutRows,
      @Json.Default Double error) {
    /** Refuses an entry of a damaged file. */
    public Entry {

      Objects.requireNonNull(Diagnosis.ofKey(finding));
    }

    /** Rounds the figures to three decimals. */
    public static Entry of(
        SourceFinding source, Optional<Integer> worker, Optional<HeldOut> heldOut) {
      return new Entry(
          source.name(),
          source.rows(),
          worker.orElse(null),
          source.diagnosis().key(),
          source.isFaulty(),
          Math.round(1000 * source.strength()) / 1000.0,
          Math.round(1000 * source.agreement()) / 1000.0,
          source.evidence(),
          heldOut.map(HeldOut::rows).orElse(0L),
          heldOut.map(HeldOut::error).orElse(null));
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

  /** Returns the median source's error, if at least three have enough held-out rows. */
  public static Optional<Double> medianError(List<Entry> ranking) {
    double[] errors = scored(ranking).mapToDouble(Entry::error).toArray();
    return errors.length < WORST_SOURCES
        ? Optional.empty()
        : Optional.of(Medians.of(DoubleStream.of(errors)));
  }

  private static Stream<Entry> scored(List<Entry> ranking) {
    return ranking.stream()
        .filter(source -> source.error() != null && source.heldOutRows() >= MIN_ROWS);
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
                .map(source ->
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

  /** Names the worst sources, faulty or not: by their errors, or else by their agreement. */
  public Optional<String> worstLine() {
    boolean byError = median != null;
    Stream<Entry> worstFirst =
        byError
            ? scored(ranking).sorted(Comparator.comparingDouble(source -> -source.error()))
            : ranking.stream()
                .filter(source -> source.rows() >= MIN_ROWS)
                .sorted(Comparator.comparingDouble(Entry::agreement));
    List<String> worst =
        worstFirst
            .limit(WORST_SOURCES)
            .map(source ->
                "\"%s\" %s (%s rows)"
                    .formatted(
                        Escape.excerpt(source.name()),
                        format(byError ? source.error() : source.agreement()),
                        byError ? source.heldOutRows() : source.rows()))
            .toList();
    String opening =
        byError
            ? "the median source has a held-out %s of %s; the largest %s are "
                .formatted(
                    metric, format(median), metric.equals("accuracy") ? "error rates" : "errors")
            : "the lowest agreements are ";
    return Optional.of(opening + String.join(", ", worst)).filter(line -> !worst.isEmpty());
  }

  /** Returns a clause for each of the scores. */
  public List<String> scoreLines() {
    return scores.stream()
        .map(score ->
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

  /**
   * Says that the sources which only differ count in the test scores, and how to leave them out.
   * One broken sensor's rows can make a good model look useless or overfitted.
   */
  public Optional<String> differingLine() {
    long differing = count(Diagnosis.DIFFERS);
    if (differing == 0 || scores.isEmpty()) {
      return Optional.empty();
    }
    String sources =
        differing == 1 ? "the source that differs" : "the " + differing + " sources that differ";
    return Optional.of(
        "any test rows of %s count in these scores, and can make a good model look poor; if a source is broken, correct its rows, or leave them out of a table with %s:NAME+NAME"
            .formatted(sources, SourceList.ARGUMENT));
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
            worstLine().stream(),
            Stream.of(protection),
            scoreLines().stream(),
            differingLine().stream(),
            Stream.ofNullable(command).map("to train without the suspects: "::concat))
        .toList();
  }

  /** Writes {@link #FILE}. */
  public void writeCsv(Path dir) throws IOException {
    StringBuilder text =
        new StringBuilder(
            "rank,source,rows,worker,finding,faulty,strength,agreement,evidence,held_out_rows,error\n");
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
                          source.evidence(),
                          source.heldOutRows(),
                          source.error())
                      .map(cell -> Objects.toString(cell, ""))
                      .toList()))
          .append('\n');
    }
    Durable.write(dir.resolve(FILE), text.toString());
  }
}
