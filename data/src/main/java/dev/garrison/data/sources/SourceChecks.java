package dev.garrison.data.sources;

import com.google.common.primitives.Ints;
import dev.garrison.core.text.Escape;
import dev.garrison.data.sources.NumericColumns.Quantity;
import dev.garrison.experiments.Dataset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks on the rows what the {@link SourceJudge} suspects, and adds the facts. Not thread-safe.
 *
 * <p>Random labels of a regression are found only from 20 rows on. Another unit needs a factor of
 * 7, or of 2 if the values hardly overlap. A jump in the errors needs 10 rows on each side. A rater
 * is compared with other raters if 10 of its items have two other answers.
 */
final class SourceChecks {
  /** A finding states at most this many facts. */
  private static final int MAX_FACTS = 5;

  private final int[][] rows;
  private final NumericColumns numbers;
  private final ReferenceModel model;
  private final SourceJudge judge;
  private final ColumnFacts columns;
  private final UnitRepair units;
  private final RareRows rare;
  private final OwnPatterns patterns;
  private final CoRaters coRaters;
  private final List<Optional<ErrorCheck.Jump>> jumps;

  /** Takes the model that was last fitted to the trusted sources, and the judge of its results. */
  SourceChecks(
      Dataset data,
      int[][] rows,
      NumericColumns numbers,
      ReferenceModel model,
      SourceJudge judge,
      IntPredicate trusted) {
    this.rows = rows;
    this.numbers = numbers;
    this.model = model;
    this.judge = judge;
    rare = new RareRows(data, numbers, model, judge);
    patterns = new OwnPatterns(data, rows, judge, rare, trusted);
    columns = new ColumnFacts(data, rows, numbers, trusted);
    ErrorCheck errors = new ErrorCheck(data, rows, model, trusted);
    units = new UnitRepair(numbers, columns, model, errors, rows.length);
    coRaters = new CoRaters(data, rows, model::targets, trusted);
    List<Optional<ErrorCheck.Jump>> found =
        IntStream.range(0, rows.length).mapToObj(errors::jump).toList();
    // In a table that is sorted by its label, the errors of most sources jump
    boolean common = 2 * found.stream().filter(Optional::isPresent).count() >= rows.length;
    jumps = common ? Collections.nCopies(rows.length, Optional.empty()) : found;
  }

  /** Returns any fault, the facts about the columns, and what else differs, as one finding. */
  Evidence about(int source) {
    Map<String, Evidence> facts = new LinkedHashMap<>(judge.aboutMagnitudes(source));
    facts.putAll(columns.about(source));
    Optional<ErrorCheck.Jump> jump = jumps.get(source);
    Optional<Evidence> unit =
        jump.filter(part -> !restHasOtherUnit(source, part.rows()))
            .flatMap(part ->
                unit(part.rows(), numbers.magnitudes(part.rows()), " " + part.where(), facts))
            .or(() -> unit(rows[source], numbers.of(source), "", facts));
    Evidence labels =
        unit.orElseGet(
            () -> patterns.explain(aboutLabels(source, facts.keySet()), source, coRaters));
    List<Evidence> all = new ArrayList<>(facts.values());
    if (jump.isPresent() && unit.isEmpty()) {
      String text = "its errors are over twice as large " + jump.get().where();
      all.add(new Evidence(Diagnosis.DIFFERS, jump.get().strength(), text));
    }
    if (all.isEmpty() || labels.standsOut()) {
      all.add(labels.diagnosis().isFault() ? 0 : all.size(), labels);
    }
    Evidence gravest = Collections.min(all, Evidence.GRAVEST_FIRST);
    String text =
        all.stream().limit(MAX_FACTS).map(Evidence::text).collect(Collectors.joining("; "));
    return new Evidence(gravest.diagnosis(), gravest.strength(), text);
  }

  /** Errors may jump by chance among rows that all have another unit. */
  private boolean restHasOtherUnit(int source, int[] part) {
    Set<Integer> worse = Set.copyOf(Ints.asList(part));
    int[] rest = IntStream.of(rows[source]).filter(row -> !worse.contains(row)).toArray();
    return units.find(rest, numbers.magnitudes(rest)).isPresent();
  }

  /** Returns a confirmed unit, which replaces the fact about its column. */
  private Optional<Evidence> unit(
      int[] part, List<Magnitude> magnitudes, String where, Map<String, Evidence> facts) {
    Optional<UnitRepair.Repair> repair = units.find(part, magnitudes);
    repair.map(UnitRepair.Repair::column).ifPresent(facts::remove);
    return repair.map(found ->
        Evidence.of(
            Diagnosis.OTHER_UNIT,
            found.strength(),
            "its column %s looks like another unit%s: dividing it by %s repairs the fit",
            Escape.quoted(found.column()),
            where,
            Evidence.rounded(found.factor())));
  }

  /** Takes the columns in which the source is unlike the others. */
  private Evidence aboutLabels(int source, Set<String> unlike) {
    LabelStatistics own = judge.labels(source);
    List<Quantity> inputs =
        numbers.quantities().stream()
            .filter(column -> !column.isLabel() && unlike.contains(column.name()))
            .toList();
    UnaryOperator<Evidence> confirm =
        byModel -> coRaters.about(source, own, rare.explain(byModel, rows[source], inputs));
    Evidence found = judge.aboutLabels(source, own, confirm);
    if (found.diagnosis() == Diagnosis.OTHER_LABELS || !found.standsOut()) {
      return found;
    }
    // A column that has no bearing on the label cannot reverse it
    boolean swapped = found.diagnosis() == Diagnosis.SWAPPED_LABELS;
    int[] harmless =
        inputs.stream()
            .filter(column ->
                swapped
                    && numbers.check(numbers.quantities().indexOf(column)).isComparable()
                    && !units.hasTrend(column))
            .mapToInt(Quantity::cell)
            .toArray();
    int[] known = columns.withinRange(rows[source], harmless);
    int outside = rows[source].length - known.length;
    if (outside < AgreementCheck.MIN_ROWS
        || (found.diagnosis() == Diagnosis.RANDOM_LABELS && rare.areNoise(rows[source]))) {
      return found;
    }
    Evidence within = judge.aboutLabels(source, model.statistics(known), confirm);
    return within.standsOut()
        ? Collections.max(List.of(found, within), Evidence.GRAVEST_FIRST)
        : Evidence.of(
            Diagnosis.NOT_JUDGED,
            0,
            "%d of its rows are far outside the other sources' range, where their model extrapolates",
            outside);
  }
}
