package dev.garrison.results.scores;

import com.google.common.collect.ImmutableMap;
import dev.garrison.experiments.Evaluation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A model's scores on one set of examples, beside those of the best constant answer for that set.
 *
 * @param examples their number
 * @param constant the commonest class in quotes, or the label's mean; empty if it is unknown
 * @param values by {@link Metric#key} and {@link Metric#baselineKey}; undefined ones are absent
 * @param classes by class number; empty unless the model gives an output per class
 * @param diagnostics what a report draws
 */
public record Scores(
    long examples,
    String constant,
    Map<String, Double> values,
    List<ClassScores.Score> classes,
    Diagnostics diagnostics) {
  /** The key of the verdict: 1 for a useless model, otherwise 0. */
  public static final String USELESS = "useless";

  /** The key of the ε that a private run has spent. */
  public static final String EPSILON = "epsilon";

  /**
   * Begins the key of a score's least value, since a run cannot know which way a user's is good.
   */
  public static final String LEAST = "least-";

  /** The key, among the values, of the number of groups, if some examples share one. */
  private static final String GROUPS = "groups";

  /** With more classes, an evaluation has no keys for single ones. */
  private static final int NAMED_CLASSES = 20;

  private static final Pattern UNFIT_FOR_KEYS = Pattern.compile("[^\\p{L}\\p{N}_.+-]");

  /** Copies the collections, and checks that the parts fit each other. */
  public Scores {

    values = ImmutableMap.copyOf(values);
    classes = List.copyOf(classes);

    for (Diagnostics.Confusion cell : diagnostics.confusions()) {
      Objects.checkIndex(cell.actual(), classes.size());
      Objects.checkIndex(cell.predicted(), classes.size());
    }
  }

  /** The scores that follow from {@code classes.json}, which is all that earlier releases kept. */
  public static Scores of(ClassScores counts) {
    ScoresBuilder scores =
        new ScoresBuilder(counts.classes().stream().mapToLong(ClassScores.Score::examples).sum());
    scores.classes(counts.classes());
    return scores.build();
  }

  /** The model's score, if it is defined. */
  public OptionalDouble value(Metric metric) {
    return find(metric.key());
  }

  /** The constant answer's score, if it is defined. */
  public OptionalDouble baseline(Metric metric) {
    return find(metric.baselineKey());
  }

  private OptionalDouble find(String key) {
    return values.containsKey(key) ? OptionalDouble.of(values.get(key)) : OptionalDouble.empty();
  }

  /** The loss and the accuracy. */
  public Evaluation evaluation() {
    return new Evaluation(value(Metric.LOSS).orElse(Double.NaN), value(Metric.ACCURACY));
  }

  /** The first class with the least recall, among those that occur. */
  public Optional<ClassScores.Score> worstClass() {
    return classes.stream()
        .filter(one -> one.examples() > 0)
        .min(Comparator.comparingDouble(ClassScores.Score::recall));
  }

  /** Why the model is useless, a clause for each reason; empty if it is not. */
  public List<String> useless() {
    return new Verdict(this).useless();
  }

  /** What the scores might hide about a model that is not useless, a clause each. */
  public List<String> doubts() {
    return new Verdict(this).doubts();
  }

  /** Says so if they are too good for most real tables. */
  public Optional<String> nearlyPerfect() {
    return new Verdict(this).nearlyPerfect();
  }

  /** Everything but the {@link #evaluation}, by its key in {@code eval}. */
  public Map<String, Double> named() {
    Map<String, Double> named = new LinkedHashMap<>(values);
    named.remove(Metric.ACCURACY.key());
    named.remove(Metric.LOSS.key());
    named.remove(GROUPS);
    classesByKey()
        .forEach((key, one) -> {
          named.put(Metric.RECALL + key, one.recall());
          named.put(Metric.PRECISION + key, one.predicted() == 0 ? 0 : one.precision());
        });
    if (!constant.isEmpty()) {
      named.put(USELESS, useless().isEmpty() ? 0.0 : 1.0);
    }
    return named;
  }

  /**
   * Each class's recall and precision if the commonest is always answered, by the keys of {@link
   * #named}.
   */
  public Map<String, Double> classBaselines() {
    Map<String, ClassScores.Score> byKey = classesByKey();
    String answer =
        byKey.keySet().stream()
            .max(Comparator.comparingLong(key -> byKey.get(key).examples()))
            .orElse("");
    Map<String, Double> baselines = new LinkedHashMap<>();
    byKey.forEach((key, one) -> {
      double recall = key.equals(answer) ? 1 : 0;
      baselines.put(Metric.RECALL + key, recall);
      baselines.put(Metric.PRECISION + key, recall * one.examples() / examples);
    });
    return baselines;
  }

  /** The classes that occur, by the ends of their keys. */
  private Map<String, ClassScores.Score> classesByKey() {
    Map<String, ClassScores.Score> byKey = new LinkedHashMap<>();
    if (classes.size() <= NAMED_CLASSES) {
      List<String> keys =
          classes.stream().map(one -> UNFIT_FOR_KEYS.matcher(one.name()).replaceAll("_")).toList();
      // Scripts search a line for the released keys, so no other key may end like one
      boolean usable =
          Set.copyOf(keys).size() == keys.size()
              && keys.stream().noneMatch(key -> key.endsWith(Metric.LOSS.key()));
      for (int k = 0; k < keys.size(); k++) {
        if (classes.get(k).examples() > 0) {
          byKey.put(usable ? keys.get(k) : Integer.toString(k), classes.get(k));
        }
      }
    }
    return byKey;
  }

  /** The number of independent groups, such as patients, that the examples form. */
  long groups() {
    return (long) find(GROUPS).orElse((double) examples);
  }

  Scores inGroups(long groups) {
    return groups >= examples ? this : with(Map.of(GROUPS, (double) groups));
  }

  Scores with(Map<String, Double> more) {
    return new Scores(
        examples,
        constant,
        ImmutableMap.<String, Double>builder().putAll(values).putAll(more).buildKeepingLast(),
        classes,
        diagnostics);
  }

  Scores withoutDiagnostics() {
    return new Scores(examples, constant, values, classes, Diagnostics.NONE);
  }
}
