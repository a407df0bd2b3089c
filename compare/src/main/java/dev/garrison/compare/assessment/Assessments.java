package dev.garrison.compare.assessment;

import com.google.common.base.CharMatcher;
import dev.garrison.results.scores.Metric;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.DoubleFunction;
import java.util.function.ToDoubleFunction;

/**
 * The models of one setting. A number is a mean over them, and NaN if none has it.
 *
 * @param models one for each seed
 */
public record Assessments(List<Assessment> models) {
  /** The recall of the worst class. */
  public static final Criterion RECALL = Criterion.of(Metric.WORST_RECALL);

  /** The {@link Criterion#shortfall} from which a loss gets a warning. */
  public static final double HARM = 0.1;

  /**
   * A class or a site with its score.
   *
   * @param name of the class or the site
   * @param value NaN if there is no such score
   */
  public record Part(String name, double value) {
    private static final Part NONE = new Part("", Double.NaN);

    /** The value with the name in parentheses, on one line; empty without a value. */
    public String text(DoubleFunction<String> format) {
      return Double.isNaN(value)
          ? ""
          : "%s (%s)"
              .formatted(format.apply(value), CharMatcher.javaIsoControl().replaceFrom(name, ' '));
    }
  }

  /** The mean score. */
  public double value(Criterion metric) {
    return mean(model -> model.value(metric));
  }

  /** The constant answer's mean score. */
  public double constant(Criterion metric) {
    return mean(model -> model.constant(metric));
  }

  /** The names of the rehearsed sites. */
  public List<String> sites() {
    return models.stream().flatMap(model -> model.sites().keySet().stream()).distinct().toList();
  }

  /** The same models on one site's examples. */
  public Assessments at(String site) {
    return new Assessments(
        models.stream()
            .map(model -> model.sites().getOrDefault(site, Assessment.DIVERGED))
            .toList());
  }

  /** The site with the worst mean score. */
  public Part worstSite(Criterion metric) {
    return sites().stream()
        .map(site -> new Part(site, at(site).value(metric.atSite())))
        .filter(site -> !Double.isNaN(site.value()))
        .min(Comparator.comparingDouble(site -> metric.sign() * site.value()))
        .orElse(Part.NONE);
  }

  /** The mean of each model's least recall, with the classes that have it. */
  public Part worstClass() {
    List<String> names =
        models.stream()
            .map(Assessment::worstClass)
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    return names.isEmpty() ? Part.NONE : new Part(String.join(", ", names), value(RECALL));
  }

  /** Why models are useless, a text for each one that is. */
  public List<String> useless() {
    return models.stream()
        .filter(model -> !model.useless().isEmpty())
        .map(model -> String.join(", and ", model.useless()))
        .toList();
  }

  /**
   * Says which sites and classes do clearly worse than under the plain average, a clause each.
   *
   * @param average its models of the same seeds
   */
  public List<String> costs(
      Assessments average, Criterion metric, BiFunction<Criterion, Double, String> format) {
    List<String> costs = new ArrayList<>();
    for (String site : sites()) {
      at(site)
          .cost(average.at(site), metric.atSite(), format)
          .ifPresent(values ->
              costs.add("the %s at one site (%s) is %s".formatted(metric.atSite(), site, values)));
    }
    cost(average, RECALL, format)
        .ifPresent(values -> costs.add("the recall of the worst class is " + values));
    return costs;
  }

  private Optional<String> cost(
      Assessments average, Criterion metric, BiFunction<Criterion, Double, String> format) {
    return metric.shortfall(value(metric), average.value(metric)) > HARM
        ? Optional.of(
            "%s, against %s with the plain average"
                .formatted(
                    format.apply(metric, value(metric)),
                    format.apply(metric, average.value(metric))))
        : Optional.empty();
  }

  private double mean(ToDoubleFunction<Assessment> score) {
    return models.stream()
        .mapToDouble(score)
        .filter(value -> !Double.isNaN(value))
        .average()
        .orElse(Double.NaN);
  }
}
