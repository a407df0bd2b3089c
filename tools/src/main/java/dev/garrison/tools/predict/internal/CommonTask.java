package dev.garrison.tools.predict.internal;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import com.google.common.primitives.Doubles;
import dev.garrison.core.UserException;
import dev.garrison.core.internal.Escape;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Inputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * What the models vote on. Each part comes from the user, or from more models than may lie, so
 * liars cannot change a part on which the honest models agree.
 *
 * @param schema the label, and enough of a table's columns to find its header; it scales nothing
 */
record CommonTask(Schema schema) {
  /** Numbers by value, and then words. */
  private static final Comparator<String> SORTED =
      Comparator.<String, Double>comparing(
              Doubles::tryParse, Comparator.nullsLast(Comparator.naturalOrder()))
          .thenComparing(Comparator.naturalOrder());

  /**
   * Finds the task.
   *
   * @param models their number, including those without claims
   * @param classes empty to take those that more than f models list
   */
  static CommonTask of(List<ModelClaims> claims, int models, int f, List<String> classes) {
    String name =
        ofMost(claims, models, one -> List.of(one.label()))
            .findAny()
            .orElseThrow(
                () ->
                    new UserException(
                        "most models must predict the same column, and these do not; train them with the same --label"));
    List<String> names = classes.isEmpty() ? sharedClasses(claims, models, f) : classes;
    Label label =
        names.isEmpty()
            ? new Label.Value(name, Scaling.NONE)
            : new Label.Classes(name, ImmutableList.copyOf(names));
    return new CommonTask(new Schema(inputs(claims, models), label));
  }

  /**
   * Empty for a regression. Each class is counted separately: among whole lists, a liar would
   * decide between honest models that have a rare class and those that lack it.
   */
  private static List<String> sharedClasses(List<ModelClaims> claims, int models, int f) {
    if (2 * claims.stream().filter(one -> one.classes().isEmpty()).count() > models) {
      return List.of();
    }
    Multiset<String> counts = HashMultiset.create();
    claims.forEach(one -> counts.addAll(new HashSet<>(one.classes())));
    List<String> names =
        counts.elementSet().stream().filter(name -> counts.count(name) > f).sorted(SORTED).toList();
    if (names.size() < 2) {
      throw UserException.option(
          "classes", "missing; list all classes, since the models disagree about them");
    }
    return names;
  }

  private static Inputs inputs(List<ModelClaims> claims, int models) {
    Set<String> used =
        ofMost(claims, models, ModelClaims::inputs).collect(ImmutableSet.toImmutableSet());
    if (used.isEmpty()) {
      if (2 * claims.stream().filter(one -> !one.inputs().isEmpty()).count() > models) {
        throw new UserException(
            "no column is an input of most models; train them on the same columns");
      }
      return new ArrayInputs(ImmutableList.of(1));
    }
    return new TableInputs(
        used.stream()
            .<Column>map(name -> new Column.Numeric(name, false, Scaling.NONE, 0))
            .collect(toImmutableList()),
        ofMost(claims, models, ModelClaims::columns)
            .filter(name -> !used.contains(name))
            .collect(toImmutableList()),
        TableInputs.Missing.MEAN,
        new Notation(
            2 * claims.stream().filter(ModelClaims::header).count() > models,
            Notation.Decimal.AUTO,
            Notation.DateOrder.AUTO,
            Optional.empty()));
  }

  /** The items that more than half of all models list. No model may list one twice. */
  private static <T> Stream<T> ofMost(
      List<ModelClaims> claims, int models, Function<ModelClaims, List<T>> items) {
    Multiset<T> counts = HashMultiset.create();
    claims.forEach(one -> counts.addAll(items.apply(one)));
    return counts.elementSet().stream()
        .filter(item -> 2 * counts.count(item) > models)
        .sorted(Comparator.comparing(Object::toString));
  }

  /** Empty for a regression. */
  List<String> classes() {
    return schema.label() instanceof Label.Classes named ? named.names() : List.of();
  }

  /** Why a model cannot vote on this. One that lacks some classes can. */
  Optional<String> misfit(ModelClaims model) {
    if (!model.label().equals(schema.label().name())) {
      return Optional.of(
          "it predicts another column, \"%s\"".formatted(Escape.excerpt(model.label())));
    } else if (model.classes().isEmpty() != classes().isEmpty()) {
      return Optional.of(
          classes().isEmpty()
              ? "it predicts classes, not a value"
              : "it predicts a value, not classes");
    }
    Set<String> known = new HashSet<>(classes());
    return model.classes().stream()
        .filter(name -> !known.contains(name))
        .findFirst()
        .map(
            name ->
                "it has another class, \"%s\"; if that is right, list all classes with --classes"
                    .formatted(Escape.excerpt(name)));
  }
}
