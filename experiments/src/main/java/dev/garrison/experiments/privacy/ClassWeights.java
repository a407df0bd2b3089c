package dev.garrison.experiments.privacy;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Doubles;
import com.google.common.primitives.ImmutableDoubleArray;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.schema.Label;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Public factors for the clipped gradients of some classes. Clipping would cancel a weight in the
 * loss, while a factor of at most 1 afterwards acts, and keeps the bound.
 */
public record ClassWeights(ImmutableMap<String, Double> byName) {
  /** Every class has the weight 1. */
  public static final ClassWeights NONE = new ClassWeights(ImmutableMap.of());

  /** Reads a text like {@code no:0.1,maybe:0.5}. */
  public static ClassWeights parse(String text) {
    Map<String, Double> weights = new LinkedHashMap<>();
    for (String part : Splitter.on(',').trimResults().split(text)) {
      int colon = part.lastIndexOf(':');
      Double weight = colon < 1 ? null : Doubles.tryParse(part.substring(colon + 1).strip());
      if (weight == null
          || !(weight > 0 && weight <= 1)
          || weights.put(part.substring(0, colon).strip(), weight) != null) {
        throw new UserException(
            "expected each class once, with a weight above 0 and at most 1, got \"%s\"; lower the common classes, like no:0.1"
                .formatted(Escape.excerpt(part)));
      }
    }
    return new ClassWeights(ImmutableMap.copyOf(weights));
  }

  /**
   * The weight of each class of a label; empty if none is given.
   *
   * @throws UserException if the label lacks one of the classes
   */
  public ImmutableDoubleArray of(Label label) {
    List<String> names =
        label instanceof Label.Classes classes && !byName.isEmpty() ? classes.names() : List.of();
    for (String name : byName.keySet()) {
      if (!names.contains(name)) {
        throw UserException.option(
            "class-weights",
            "the schema has no class \"%s\"; %s"
                .formatted(
                    Escape.excerpt(name),
                    names.isEmpty()
                        ? "leave the option out"
                        : "choose among " + Escape.excerpt(String.join(", ", names))));
      }
    }
    return ImmutableDoubleArray.copyOf(
        names.stream().mapToDouble(name -> byName.getOrDefault(name, 1.0)));
  }
}
