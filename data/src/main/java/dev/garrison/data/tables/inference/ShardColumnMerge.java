package dev.garrison.data.tables.inference;

import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.math.Quantiles;
import dev.garrison.core.text.Escape;
import dev.garrison.data.drift.NumberDrift;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Words;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.TableLimits;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.DoubleStream;

/**
 * The sites' merge of one column, adapted to shards, which may be sorted by that column. An honest
 * shard may then be constant, or be the only one with a category.
 *
 * <p>A file floods a column if it has over 100 values that at most f files have, and twice as many
 * values as the file with the (f+1)-th most. It must also have under 4 rows per value, unlike most
 * files, or the column must exceed 1,000 values.
 */
public final class ShardColumnMerge extends ColumnMerge {
  /** Any shard may bring this many values of its own. */
  static final int OWN_VALUES = 100;

  /** With this many rows per value, a shard has probably seen most of its values. */
  private static final int ROWS_PER_VALUE = 4;

  private final Multiset<String> votes;
  private final int common;
  private final int usualValues;
  private final boolean mostRecur;
  private final List<ColumnSummary> numbers;
  private final double centre;
  private final double[] spreads;
  private final double usualDeviation;

  /** Shards without a value abstain, and f is lowered to less than half of the others. */
  public ShardColumnMerge(List<ColumnSummary> reports, int f) {
    super(reports, Math.min(f, (voters(reports).size() - 1) / 2));
    List<ColumnSummary> voters = voters(reports);
    votes = votes(Words::same);
    common = (int) votes.entrySet().stream().filter(word -> word.getCount() > this.f).count();
    usualValues =
        voters.stream()
            .map(one -> one.categories().size())
            .sorted(Comparator.reverseOrder())
            .skip(this.f)
            .findFirst()
            .orElse(0);
    mostRecur = 2 * voters.stream().filter(ShardColumnMerge::recurs).count() > voters.size();
    Optional<Kind> numeric = kind().filter(Kind::isQuantity);
    numbers = voters.stream().filter(one -> numeric.equals(Optional.of(one.kind()))).toList();
    centre = numbers.isEmpty() ? 0 : centre(numbers);
    spreads = spreads(numbers, centre);
    usualDeviation =
        numbers.isEmpty()
            ? 0
            : Quantiles.median().compute(Lists.transform(numbers, ColumnSummary::deviation));
  }

  private static List<ColumnSummary> voters(List<ColumnSummary> reports) {
    return reports.stream().filter(one -> one.kind() != Kind.DROP).toList();
  }

  static boolean recurs(ColumnSummary one) {
    return one.count() / ROWS_PER_VALUE >= one.categories().size();
  }

  /** The (f+1)-th largest spread around the median, which an honest shard reaches too. */
  private double reach() {
    return numbers.isEmpty() ? 0 : spreads[spreads.length - 1 - f];
  }

  /** If at most f shards vary, any scale leaves the others at 0, so the largest spread is safe. */
  @Override
  Optional<Scaling> scaling(Kind kind) {
    return DoubleStream.of(reach(), numbers.isEmpty() ? 0 : spreads[spreads.length - 1])
        .filter(spread -> spread > 0 && Double.isFinite(spread))
        .mapToObj(spread -> rounded(centre, spread))
        .findFirst();
  }

  /**
   * A column that was fitted to the pooled rows, if the vote confirms it, or else the voted one.
   * Pooled moments suit unequal shards better, and stored runs depend on them.
   */
  public Column.Numeric confirm(Column.Numeric pooled) {
    Optional<Scaling> voted = scaling(Kind.NUMBER);
    if (f == 0 || voted.isEmpty() || (reach() == 0 && ConstantColumns.includes(pooled))) {
      return pooled;
    }
    boolean scaled = !pooled.scaling().equals(Scaling.NONE);
    double deviation = scaled ? pooled.scaling().deviation() : voted.get().deviation();
    boolean close =
        Math.abs(pooled.fill() - centre) <= deviation
            && (reach() == 0 || (deviation <= 1.5 * reach() && reach() <= 3 * deviation));
    return close
        ? pooled
        : new Column.Numeric(
            pooled.name(), pooled.date(), scaled ? voted.get() : Scaling.NONE, voted.get().mean());
  }

  /** All values of the shards that are not outvoted. */
  @Override
  Optional<Column> categorical() {
    return new ColumnMerge(reports.stream().filter(one -> !floods(one)).toList(), 0).categorical();
  }

  /** Whether a shard has far too many values of its own. That holds for at most f shards. */
  boolean floods(ColumnSummary own) {
    return mostRecur
        && own.categories().size() > 2L * usualValues
        && ownValues(own).size() > OWN_VALUES
        && (!recurs(own) || votes.elementSet().size() > TableLimits.CATEGORIES);
  }

  private List<String> ownValues(ColumnSummary own) {
    return own.categories().keySet().stream()
        .filter(word -> votes.count(Words.same(word)) <= f)
        .toList();
  }

  /** Whether a shard has at least two of the values that more than f shards have. */
  boolean isMixed(ColumnSummary own) {
    return own.categories().size() - ownValues(own).size() > 1;
  }

  /** How one of the reports disagrees with the others, if it does. */
  public Optional<String> difference(ColumnSummary own, boolean label) {
    if (f == 0 || own.kind() == Kind.DROP) {
      return Optional.empty();
    } else if (own.kind() == Kind.CATEGORY) {
      return words(own, label);
    } else if (reach() == 0 || !Double.isFinite(reach()) || isIndicator(own, centre)) {
      return Optional.empty();
    }
    Scaling voted = new Scaling(centre, reach());
    double spread = own.spreadAround(centre);
    double median = spreads[spreads.length / 2];
    if (spread > SummaryDifferences.RATIO * reach() || isShrunk(own, voted)) {
      return Optional.of(against(own, voted, "in the others"));
    }
    return median > 0 && spread > NumberDrift.FAR * median
        ? Optional.of(
            against(
                own,
                new Scaling(centre, median),
                "in most others, and too many differ to be outvoted"))
        : Optional.empty();
  }

  private Optional<String> words(ColumnSummary own, boolean label) {
    List<String> values = ownValues(own);
    if (floods(own)) {
      return Optional.of(
          "has far more different values than the others, like %s"
              .formatted(Escape.quoted(values.get(0))));
    }
    // Where shards are sorted by this column, each lacks most of the common values
    boolean shared = common > 1 && usualValues <= common && usualValues > 1;
    return shared && !values.isEmpty() && (label || values.size() == own.categories().size())
        ? Optional.of("adds values to the schema that most others lack: " + Notes.some(values))
        : Optional.empty();
  }

  /** How a report is far off a schema that was made elsewhere, if it is. */
  public Optional<String> misfit(ColumnSummary own, Column.Numeric column) {
    Scaling scaling = column.scaling();
    if (own.kind() == Kind.DROP
        || !ConstantColumns.hasScale(column)
        || isIndicator(own, scaling.mean())) {
      return Optional.empty();
    }
    return own.spreadAround(scaling.mean()) > NumberDrift.FAR * scaling.deviation()
            || isShrunk(own, scaling)
        ? Optional.of(against(own, scaling, "in the schema"))
        : Optional.empty();
  }

  /** The first of some sorted shards looks shrunk too, but then the others are narrow as well. */
  private boolean isShrunk(ColumnSummary own, Scaling scaling) {
    return NumberDrift.isShrunk(own.mean(), own.deviation(), scaling)
        && (2 * usualDeviation > scaling.deviation()
            || NumberDrift.isShrunk(centre, usualDeviation, scaling));
  }

  /** Zeros and ones have no unit. They are known by their variance, up to a summary's rounding. */
  private static boolean isIndicator(ColumnSummary own, double usual) {
    double variance = own.mean() * (1 - own.mean());
    return usual >= 0
        && usual <= 1
        && Math.abs(own.deviation() * own.deviation() - variance) <= 0.05 * variance;
  }

  private static String against(ColumnSummary own, Scaling scaling, String where) {
    return "is far off the scale, with %s here and %s %s"
        .formatted(
            NumberDrift.moments(own.mean(), own.deviation()),
            NumberDrift.moments(scaling.mean(), scaling.deviation()),
            where);
  }
}
