package dev.garrison.results.scores;

import com.google.common.collect.Streams;
import com.google.gson.annotations.SerializedName;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.results.records.EvaluationLine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All scores of a run's model at one step, and the warnings about it: {@code scores.json}.
 * Immutable.
 *
 * @param step of the scored model
 * @param warnings what may have harmed the training, a line each
 * @param isPooled whether the test examples are those of all rehearsed sites together
 * @param test the scores on the test examples; empty if only real sites have such examples
 * @param validation the scores on the examples that were held out from training, if any were
 * @param sites the rehearsed sites, in the order of their data
 * @param lasting the warnings about events during training, which still hold after a resume
 * @param joint the joint model's scores at those sites, if the sites keep models of their own
 * @param table empty for other data, for sites, and for a private run
 * @param unsuspected the scores on the test rows that no suspect supplied, if suspects supplied
 *     some
 */
public record Scorecard(
    long step,
    List<String> warnings,
    @SerializedName("pooled") boolean isPooled,
    Optional<Scores> test,
    Optional<Scores> validation,
    List<Site> sites,
    @Json.Default(value = "[]", written = false) List<String> lasting,
    Optional<List<Site>> joint,
    Optional<TableCard> table,
    Optional<Scores> unsuspected) {
  /** The file's name in a run's folder. */
  public static final String FILE = "scores.json";

  /** The key of the accuracy on all rehearsed sites' examples, where top1-X-acc is their median. */
  public static final String POOLED_ACCURACY = "pooled-accuracy";

  /** Begins the keys of the scores without the test rows of suspects. */
  public static final String UNSUSPECTED = "unsuspected-";

  private static final StoredJson<Scorecard> JSON =
      new StoredJson<>(
          Scorecard.class, StoredFormat.RUN_RECORDS, Json.COMPACT, "restore it, or delete it");

  /**
   * A rehearsed site.
   *
   * @param name its seat, and the name of its data
   * @param scores on its own test examples
   */
  public record Site(String name, Scores scores) {}

  /** Copies the lists. */
  public Scorecard {
    warnings = List.copyOf(warnings);
    sites = List.copyOf(sites);
    lasting = List.copyOf(lasting);
  }

  /** A card without sites and warnings. */
  public static Scorecard of(long step, Optional<Scores> test, Optional<Scores> validation) {
    return new Scorecard(
        step,
        List.of(),
        false,
        test,
        validation.map(Scores::withoutDiagnostics),
        List.of(),
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }

  /** A card without any scores. */
  public static Scorecard empty(long step) {
    return of(step, Optional.empty(), Optional.empty());
  }

  /** This card with sites. Their pooled scores serve as test scores if it has none. */
  public Scorecard withSites(List<String> names, Scoring.Parts parts) {
    return new Scorecard(
        step,
        warnings,
        test.isEmpty(),
        Optional.of(test.orElse(parts.pooled())),
        validation,
        Streams.zip(names.stream(), parts.each().stream(), Site::new).toList(),
        lasting,
        Optional.empty(),
        table,
        unsuspected);
  }

  /**
   * This card with the scores of the models that the sites' homes keep. The file keeps the joint
   * model's too.
   */
  public Scorecard withPersonal(List<Scores> each) {
    return new Scorecard(
        step,
        warnings,
        isPooled,
        test,
        validation,
        Streams.zip(sites.stream().map(Site::name), each.stream(), Site::new).toList(),
        lasting,
        Optional.of(sites),
        table,
        unsuspected);
  }

  /** This card with other warnings. */
  public Scorecard withWarnings(List<String> warnings) {
    return withWarnings(warnings, lasting());
  }

  /** The same, and says which of them are {@link #lasting}. */
  public Scorecard withWarnings(List<String> warnings, List<String> lasting) {
    return new Scorecard(
        step, warnings, isPooled, test, validation, sites, lasting, joint, table, unsuspected);
  }

  /** This card with findings about the run's table. */
  public Scorecard withTable(TableCard findings) {
    Optional<TableCard> table = Optional.of(findings);
    return new Scorecard(
        step, warnings, isPooled, test, validation, sites, lasting, joint, table, unsuspected);
  }

  /**
   * Returns this card with the scores on the test rows that no suspect supplied. They decide the
   * verdict.
   */
  public Scorecard withUnsuspected(Scores scores) {
    Optional<Scores> unsuspected = Optional.of(scores.withoutDiagnostics());
    return new Scorecard(
        step, warnings, isPooled, test, validation, sites, lasting, joint, table, unsuspected);
  }

  /** The first site with the worst score, among those where it is defined. */
  public Optional<Site> worstSite(Metric metric) {
    double sign = metric.higherIsBetter() ? 1 : -1;
    return sites().stream()
        .filter(site -> site.scores().value(metric).isPresent())
        .min(Comparator.comparingDouble(site -> sign * site.scores().value(metric).orElseThrow()));
  }

  /**
   * Why the model is useless on the test examples, a clause for each reason; empty if it is not.
   */
  public List<String> useless() {
    return unsuspected().or(this::test).map(Scores::useless).orElse(List.of());
  }

  /** The scores by their keys in {@code eval}, except accuracy and loss on test and validation. */
  public Map<String, Double> named() {
    Map<String, Double> named = new LinkedHashMap<>();
    test()
        .filter(scores -> isPooled())
        .ifPresent(scores ->
            scores.value(Metric.ACCURACY).ifPresent(value -> named.put(POOLED_ACCURACY, value)));
    test().map(Scores::named).ifPresent(named::putAll);
    unsuspected()
        .ifPresent(scores -> {
          named.replace(Scores.USELESS, scores.useless().isEmpty() ? 0.0 : 1.0);
          for (Metric metric : List.of(Metric.ACCURACY, Metric.RMSE)) {
            scores.value(metric).ifPresent(value -> named.put(UNSUSPECTED + metric.label(), value));
          }
        });
    for (Metric metric : EnumSet.complementOf(EnumSet.of(Metric.LOSS))) {
      worstSite(metric)
          .ifPresent(
              site -> named.put(metric.worstSiteKey(), site.scores().value(metric).orElseThrow()));
    }
    validation()
        .map(Scores::named)
        .orElse(Map.of())
        .forEach((key, value) -> named.put(EvaluationLine.VALIDATION + key, value));
    return named;
  }

  /** Replaces the file in a run's folder. */
  public void write(Path dir) throws IOException {
    JSON.write(dir.resolve(FILE), this);
  }

  /**
   * Reads the file in a run's folder; empty if there is none.
   *
   * @throws UserException if it is damaged or has another format
   */
  public static Optional<Scorecard> read(Path dir) {
    return JSON.find(dir, FILE);
  }
}
