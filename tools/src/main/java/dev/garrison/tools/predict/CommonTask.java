package dev.garrison.tools.predict;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Multiset;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.schema.ArrayInputs;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Inputs;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.Arrays;
import java.util.Comparator;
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
record CommonTask(Schema schema, VoteClasses classes) {
  /**
   * Finds the task.
   *
   * @param models their number, including those without claims
   * @param given empty to take those that more than f models list
   */
  static CommonTask of(List<ModelClaims> claims, int models, int f, Optional<VoteClasses> given) {
    String name =
        ofMost(claims, models, one -> List.of(one.label()))
            .findAny()
            .orElseThrow(() ->
                new UserException(
                    "most models must predict the same column, and these do not; train them with the same --label"));
    VoteClasses classes =
        given.orElseGet(
            () -> VoteClasses.infer(claims.stream().map(ModelClaims::classes).toList(), models, f));
    List<String> names = classes.names();
    Label label =
        names.isEmpty()
            ? new Label.Value(name, Scaling.NONE)
            : new Label.Classes(name, ImmutableList.copyOf(names));
    return new CommonTask(new Schema(inputs(claims, models), label), classes);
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

  /** Why a model cannot vote on this. One that lacks some classes, or has others too, can. */
  Optional<String> misfit(ModelClaims model) {
    if (!model.label().equals(schema.label().name())) {
      return Optional.of(
          "it predicts another column, \"%s\"".formatted(Escape.excerpt(model.label())));
    } else if (model.classes().isEmpty() != classes.names().isEmpty()) {
      return Optional.of(
          classes.names().isEmpty()
              ? "it predicts classes, not a value"
              : "it predicts a value, not classes");
    }
    // Liars have a say in inferred classes, so those must not decide whether a model can vote.
    return !classes.inferred()
            && Arrays.stream(classes.votesFor(model.classes())).allMatch(Double::isNaN)
        ? Optional.of(
            "it has none of the vote's classes, but %s; if those are right, list them with --classes"
                .formatted(VoteClasses.quoted(model.classes())))
        : Optional.empty();
  }
}
