package dev.garrison.results.scores;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Preconditions;
import com.google.common.collect.Streams;
import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.results.records.EvaluationLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * All scores of a run's model at one step, and the warnings about it: {@code scores.json}.
 * Immutable.
 */
public final class Scorecard {
  /** The file's name in a run's folder. */
  public static final String FILE = "scores.json";

  /** The key of the accuracy on all rehearsed sites' examples, where top1-X-acc is their median. */
  public static final String POOLED_ACCURACY = "pooled-accuracy";

  /** Begins the keys of the scores without the test rows of suspects. */
  public static final String UNSUSPECTED = "unsuspected-";

  private static final int FORMAT = 1;
  private static final Gson GSON =
      new GsonBuilder().disableHtmlEscaping().serializeSpecialFloatingPointValues().create();

  /**
   * A rehearsed site.
   *
   * @param name its seat, and the name of its data
   * @param scores on its own test examples
   */
  public record Site(String name, Scores scores) {
    /** Requires both parts. */
    public Site {
      Objects.requireNonNull(name);
      Objects.requireNonNull(scores);
    }
  }

  /** The file's contents; scores and lasting warnings that a run lacks are null. */
  private record Stored(
      int format,
      long step,
      List<String> warnings,
      boolean pooled,
      Scores test,
      Scores validation,
      List<Site> sites,
      List<String> lasting,
      List<Site> joint,
      TableCard table,
      Scores unsuspected) {
    Stored {
      lasting = lasting == null || lasting.isEmpty() ? null : List.copyOf(lasting);
      Preconditions.checkArgument(format == FORMAT, "format: %s", format);
      warnings = List.copyOf(warnings);
      sites = List.copyOf(sites);
    }
  }

  private final Stored stored;

  private Scorecard(Stored stored) {
    this.stored = stored;
  }

  /** A card without sites and warnings. */
  public static Scorecard of(long step, Optional<Scores> test, Optional<Scores> validation) {
    return new Scorecard(
        new Stored(
            FORMAT,
            step,
            List.of(),
            false,
            test.orElse(null),
            validation.map(Scores::withoutDiagnostics).orElse(null),
            List.of(),
            List.of(),
            null,
            null,
            null));
  }

  /** A card without any scores. */
  public static Scorecard empty(long step) {
    return of(step, Optional.empty(), Optional.empty());
  }

  /** This card with sites. Their pooled scores serve as test scores if it has none. */
  public Scorecard withSites(List<String> names, Scoring.Parts parts) {
    return new Scorecard(
        new Stored(
            FORMAT,
            step(),
            warnings(),
            test().isEmpty(),
            test().orElse(parts.pooled()),
            stored.validation(),
            Streams.zip(names.stream(), parts.each().stream(), Site::new).toList(),
            lasting(),
            null,
            stored.table(),
            stored.unsuspected()));
  }

  /**
   * This card with the scores of the models that the sites' homes keep. The file keeps the joint
   * model's too.
   */
  public Scorecard withPersonal(List<Scores> each) {
    return new Scorecard(
        new Stored(
            FORMAT,
            step(),
            warnings(),
            isPooled(),
            stored.test(),
            stored.validation(),
            Streams.zip(sites().stream().map(Site::name), each.stream(), Site::new).toList(),
            lasting(),
            sites(),
            stored.table(),
            stored.unsuspected()));
  }

  /** This card with other warnings. */
  public Scorecard withWarnings(List<String> warnings) {
    return withWarnings(warnings, lasting());
  }

  /** The same, and says which of them are {@link #lasting}. */
  public Scorecard withWarnings(List<String> warnings, List<String> lasting) {
    return new Scorecard(
        new Stored(
            FORMAT,
            step(),
            warnings,
            isPooled(),
            stored.test(),
            stored.validation(),
            sites(),
            lasting,
            stored.joint(),
            stored.table(),
            stored.unsuspected()));
  }

  /** This card with findings about the run's table. */
  public Scorecard withTable(TableCard table) {
    return new Scorecard(
        new Stored(
            FORMAT,
            step(),
            warnings(),
            isPooled(),
            stored.test(),
            stored.validation(),
            sites(),
            lasting(),
            stored.joint(),
            table,
            stored.unsuspected()));
  }

  /**
   * Returns this card with the scores on the test rows that no suspect supplied. They decide the
   * verdict.
   */
  public Scorecard withUnsuspected(Scores scores) {
    return new Scorecard(
        new Stored(
            FORMAT,
            step(),
            warnings(),
            isPooled(),
            stored.test(),
            stored.validation(),
            sites(),
            lasting(),
            stored.joint(),
            stored.table(),
            scores.withoutDiagnostics()));
  }

  /** Returns those scores; empty unless suspects supplied some of the test rows. */
  public Optional<Scores> unsuspected() {
    return Optional.ofNullable(stored.unsuspected());
  }

  /** Empty for other data, for sites, and for a private run. */
  public Optional<TableCard> table() {
    return Optional.ofNullable(stored.table());
  }

  /** The warnings about events during training, which still hold after a resume. */
  public List<String> lasting() {
    return Objects.requireNonNullElse(stored.lasting(), List.of());
  }

  /** The step of the scored model. */
  public long step() {
    return stored.step();
  }

  /** The scores on the test examples; empty if only real sites have such examples. */
  public Optional<Scores> test() {
    return Optional.ofNullable(stored.test());
  }

  /** Whether the test examples are those of all rehearsed sites together. */
  public boolean isPooled() {
    return stored.pooled();
  }

  /** The scores on the examples that were held out from training, if any were. */
  public Optional<Scores> validation() {
    return Optional.ofNullable(stored.validation());
  }

  /** The rehearsed sites, in the order of their data. */
  public List<Site> sites() {
    return stored.sites();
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

  /** What may have harmed the training, a line each. */
  public List<String> warnings() {
    return stored.warnings();
  }

  /** The scores by their keys in {@code eval}, except accuracy and loss on test and validation. */
  public Map<String, Double> named() {
    Map<String, Double> named = new LinkedHashMap<>();
    test()
        .filter(scores -> isPooled())
        .ifPresent(
            scores ->
                scores
                    .value(Metric.ACCURACY)
                    .ifPresent(value -> named.put(POOLED_ACCURACY, value)));
    test().map(Scores::named).ifPresent(named::putAll);
    unsuspected()
        .ifPresent(
            scores -> {
              named.replace(Scores.USELESS, scores.useless().isEmpty() ? 0.0 : 1.0);
              for (Metric metric : List.of(Metric.ACCURACY, Metric.RMSE)) {
                scores
                    .value(metric)
                    .ifPresent(value -> named.put(UNSUSPECTED + metric.label(), value));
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
    Durable.write(dir.resolve(FILE), GSON.toJson(stored) + "\n");
  }

  /**
   * Reads the file in a run's folder; empty if there is none.
   *
   * @throws UserException if it is damaged or has another format
   */
  public static Optional<Scorecard> read(Path dir) throws IOException {
    Path file = dir.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    String text = new String(Files.readAllBytes(file), UTF_8);
    try {
      return Optional.of(new Scorecard(Objects.requireNonNull(GSON.fromJson(text, Stored.class))));
    } catch (RuntimeException e) {
      // Gson wraps what a record's constructor throws in a plain RuntimeException
      throw new UserException(FILE + " is damaged, or was written by a newer Garrison.", e);
    }
  }
}
