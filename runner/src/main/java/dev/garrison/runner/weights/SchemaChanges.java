package dev.garrison.runner.weights;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The differences between a model's schema and that of new data, the most harmful first. */
public final class SchemaChanges {
  /** A scaling that moves usual values by fewer deviations leaves the weights nearly right. */
  private static final double SLIGHT = 0.25;

  /** In descending order. */
  enum Harm {
    /** Weights would meet other columns, categories or classes. */
    LAYOUT,
    INPUT_SCALE,
    LABEL_SCALE,
    SLIGHT,
    /** A scaling has moved a little, as with any added row. */
    DRIFT
  }

  private record Change(Harm harm, String text) {}

  private final List<Change> changes = new ArrayList<>();

  /** Compares them. */
  public SchemaChanges(Schema before, Schema now) {
    if (before.digest().equals(now.digest())) {
      return;
    }
    label(before.label(), now.label(), before.inputs() instanceof TableInputs);
    if (before.inputs() instanceof TableInputs old && now.inputs() instanceof TableInputs table) {
      columns(old.columns(), table.columns());
    } else if (!before.inputs().equals(now.inputs())) {
      add(Harm.SLIGHT, "the inputs are prepared otherwise");
    }
    changes.sort(Comparator.comparing(Change::harm));
  }

  private void label(Label before, Label now, boolean ofTable) {
    if (before instanceof Label.Classes old && now instanceof Label.Classes classes) {
      // Folders of images may be renamed, as long as no class takes another's place
      boolean moved =
          IntStream.range(0, Math.min(old.names().size(), classes.names().size()))
              .anyMatch(k ->
                  !old.names().get(k).equals(classes.names().get(k))
                      && old.names().contains(classes.names().get(k)));
      names(
          ofTable || moved ? Harm.LAYOUT : Harm.SLIGHT,
          "the classes",
          old.names(),
          classes.names());
    } else if (before instanceof Label.Value old && now instanceof Label.Value value) {
      scaling(Harm.LABEL_SCALE, "the label", old.scaling(), value.scaling());
    } else {
      add(
          Harm.LAYOUT,
          "the task is now a " + (now instanceof Label.Value ? "regression" : "classification"));
    }
    if (!before.name().equals(now.name())) {
      add(Harm.SLIGHT, "the label is now column " + Escape.excerpt(now.name()));
    }
  }

  private void columns(List<Column> before, List<Column> now) {
    names(
        Harm.LAYOUT,
        "the columns",
        Lists.transform(before, Column::name),
        Lists.transform(now, Column::name));
    Map<String, Column> byName = Maps.uniqueIndex(now, Column::name);
    for (Column column : before) {
      String subject = "column " + Escape.excerpt(column.name());
      Column other = byName.getOrDefault(column.name(), column);
      if (column instanceof Column.Categorical old && other instanceof Column.Categorical words) {
        names(Harm.LAYOUT, "the categories of " + subject, old.categories(), words.categories());
      } else if (column instanceof Column.Numeric old && other instanceof Column.Numeric numbers) {
        scaling(Harm.INPUT_SCALE, subject, old.scaling(), numbers.scaling());
        if (old.scaling().equals(numbers.scaling()) && !old.equals(numbers)) {
          add(Harm.SLIGHT, subject + " is read or filled in otherwise");
        }
      } else if (column instanceof Column.SparseVector && other instanceof Column.SparseVector) {
        if (!column.equals(other)) {
          add(Harm.LAYOUT, subject + " has other elements, or scales them otherwise");
        }
      } else if (column instanceof Column.Text old && other instanceof Column.Text text) {
        if (old.revision() != text.revision()) {
          // Most words keep their buckets, so training can adapt, as to another scale
          add(
              Harm.INPUT_SCALE,
              "%s has encoding %d of text instead of %d"
                  .formatted(subject, text.revision(), old.revision()));
        }
        if (old.width() != text.width()) {
          add(
              Harm.LAYOUT,
              "%s has %d buckets instead of %d".formatted(subject, other.width(), column.width()));
        }
      } else {
        add(Harm.LAYOUT, subject + " is of another kind");
      }
    }
  }

  private void names(Harm harm, String subject, List<String> before, List<String> now) {
    Set<String> gained = Sets.difference(ImmutableSet.copyOf(now), Set.copyOf(before));
    Set<String> lost = Sets.difference(ImmutableSet.copyOf(before), Set.copyOf(now));
    if (!gained.isEmpty()) {
      add(harm, subject + " now include " + some(gained));
    }
    if (!lost.isEmpty()) {
      add(harm, subject + " now lack " + some(lost));
    }
    if (gained.isEmpty() && lost.isEmpty() && !before.equals(now)) {
      add(
          harm,
          "%s are in another order (%s) than before (%s)"
              .formatted(subject, some(now), some(before)));
    }
  }

  private static String some(Collection<String> names) {
    return Ascii.truncate(Escape.oneLine(String.join(", ", names)), 100, "...");
  }

  private void scaling(Harm harm, String subject, Scaling before, Scaling now) {
    if (!before.equals(now)) {
      double moved =
          Math.abs(now.mean() - before.mean()) + Math.abs(now.deviation() - before.deviation());
      add(
          moved > SLIGHT * before.deviation() ? harm : Harm.DRIFT,
          String.format(
              Locale.ROOT,
              "%s is scaled by %.6g ± %.4g instead of %.6g ± %.4g",
              subject,
              now.mean(),
              now.deviation(),
              before.mean(),
              before.deviation()));
    }
  }

  private void add(Harm harm, String text) {
    changes.add(new Change(harm, text));
  }

  /** A line for each difference. */
  public List<String> lines() {
    return changes.stream().map(Change::text).toList();
  }

  /** The differences in one line, without the small ones that any added row makes. */
  String beyondDrift() {
    return changes.stream()
        .filter(change -> change.harm() != Harm.DRIFT)
        .map(Change::text)
        .collect(Collectors.joining("; "));
  }

  /** Whether a model's weights would lose their meaning. */
  public boolean areHarmful() {
    return reach(Harm.LABEL_SCALE);
  }

  boolean reach(Harm harm) {
    return !changes.isEmpty() && changes.get(0).harm().compareTo(harm) <= 0;
  }
}
