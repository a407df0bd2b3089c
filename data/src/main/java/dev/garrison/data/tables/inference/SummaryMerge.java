package dev.garrison.data.tables.inference;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import com.google.common.collect.Sets;
import com.google.common.collect.TreeMultiset;
import com.google.common.math.Quantiles;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.reading.ColumnNames;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.votes.Vote;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.Treatment;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * The schema of n sites' summaries, of which f may be false. Every site has one vote, whatever
 * counts it claims. A column needs n − f votes, so f sites can neither invent one nor remove one
 * that all others have. The order of the summaries does not matter. Immutable.
 */
public final class SummaryMerge {
  private final ImmutableMap<String, TableSummary> sites;
  private final int f;
  private final int quorum;
  private final BiFunction<List<ColumnSummary>, Integer, ColumnMerge> merges;
  private final Map<String, String> units = new HashMap<>();
  private final Map<String, ImmutableList<Double>> placeholders = new HashMap<>();
  private final List<List<String>> overview = new ArrayList<>();
  private final Schema schema;

  /**
   * Merges summaries.
   *
   * @param sites the well-formed summaries, by their sites' names
   * @param malformed the number of further ones, which are among the f
   * @throws UserException if there are too few, or they agree on no label or no input
   */
  public SummaryMerge(Map<String, TableSummary> sites, int malformed, int f) {
    this(sites, malformed, f, ColumnMerge::new);
  }

  private SummaryMerge(
      Map<String, TableSummary> sites,
      int malformed,
      int f,
      BiFunction<List<ColumnSummary>, Integer, ColumnMerge> merges) {
    this.merges = merges;
    this.sites = TableSummary.inCommonUnits(sites);
    this.f = f;
    int n = sites.size() + malformed;
    if (n <= 2L * f) {
      throw new UserException(
          "merge: needs n >= 2f + 1 summaries, got n=%d, f=%d; add summaries, or lower --f"
              .formatted(n, f));
    } else if (malformed > f) {
      throw new UserException(
          "merge: %d of the summaries cannot be read, and --f is %d; ask for them again"
              .formatted(malformed, f));
    }
    quorum = n - f;
    ImmutableList<Column> columns = columns();
    Label label = label();
    if (columns.isEmpty()) {
      throw new UserException(
          "merge: the summaries agree on no input column; have the sites map their columns to common names and units");
    }
    Notation notation =
        new Notation(
            true,
            Notation.Decimal.AUTO,
            Notation.DateOrder.AUTO,
            ColumnMerge.elected(sites.values().stream().map(TableSummary::missingValues), f)
                .flatMap(list -> list));
    schema =
        new Schema(
            new TableInputs(columns, ImmutableList.of(), TableInputs.Missing.MEAN, notation),
            label);
  }

  /** Merges the summaries of hosts' shards, by their files, and tells the vote which disagree. */
  public static SummaryMerge ofShards(Map<String, TableSummary> hosts, Vote vote) {
    SummaryMerge all = new SummaryMerge(hosts, 0, vote.f(hosts.size()), ShardColumnMerge::new);
    all.compare(all.schema.label().name(), TableSummary::label, vote);
    TableInputs table = (TableInputs) all.schema.inputs();
    Set<String> marks = MissingMarks.sources(table).keySet();
    for (Column column :
        Iterables.filter(table.columns(), column -> !marks.contains(column.name()))) {
      all.compare(column.name(), host -> host.columns().get(ColumnNames.key(column.name())), vote);
    }
    return all;
  }

  private void compare(String column, Function<TableSummary, ColumnSummary> report, Vote vote) {
    Map<String, ColumnSummary> reports =
        Maps.filterValues(
            Maps.transformValues(sites, report::apply),
            own -> own != null && own.key().equals(ColumnNames.key(column)));
    ShardColumnMerge merge = new ShardColumnMerge(List.copyOf(reports.values()), f);
    for (String host : sites.keySet()) {
      ColumnSummary own = reports.get(host);
      if (own == null) {
        vote.disagrees(Path.of(host), column, "is absent");
      } else if (own.kind() != Kind.DROP && own.kind() != merge.kind().orElseThrow()) {
        vote.disagrees(
            Path.of(host), column, "is of another kind: " + SummaryDifferences.describe(own));
      } else {
        merge
            .difference(own, column.equals(schema.label().name()))
            .or(() -> outvotedPlaceholder(sites.get(host), column))
            .ifPresent(how -> vote.disagrees(Path.of(host), column, how));
      }
    }
  }

  /** A host's moments leave its placeholders out, but its shards are read as the schema says. */
  private Optional<String> outvotedPlaceholder(TableSummary host, String column) {
    List<Double> agreed = placeholders.getOrDefault(column, ImmutableList.of());
    return host.placeholdersOf(column)
        .filter(value -> !agreed.contains(value))
        .findFirst()
        .map(value ->
            "has the placeholder %s, which too few others have, so it counts as a value"
                .formatted(Notes.number(value)));
  }

  private ImmutableList<Column> columns() {
    ListMultimap<String, Integer> positions = ArrayListMultimap.create();
    for (TableSummary site : sites.values()) {
      int position = 0;
      for (String key : site.columns().keySet()) {
        positions.put(key, position++);
      }
    }
    List<String> keys =
        positions.keySet().stream()
            .filter(key -> positions.get(key).size() >= quorum)
            .sorted(
                Comparator.<String>comparingDouble(
                        key -> Quantiles.median().compute(positions.get(key)))
                    .thenComparing(Comparator.naturalOrder()))
            .toList();
    ImmutableList.Builder<Column> columns = ImmutableList.builder();
    for (String key : keys) {
      merge(
              sites.values().stream()
                  .map(site -> site.columns().get(key))
                  .filter(Objects::nonNull)
                  .toList(),
              "")
          .ifPresent(columns::add);
    }
    List<Column> merged = columns.build();
    for (Column column : merged) {
      String mark = MissingMarks.ofPlaceholders(column.name());
      List<Double> values = placeholders.get(column.name());
      if (column instanceof Column.Numeric
          && values != null
          && merged.stream().noneMatch(other -> other.name().equals(mark))) {
        columns.add(
            new Column.Categorical(
                mark, ImmutableList.copyOf(Lists.transform(values, Notes::number))));
      }
    }
    return columns.build();
  }

  private Optional<Column> merge(List<ColumnSummary> reports, String role) {
    ColumnMerge merge = merges.apply(reports, f);
    Optional<Column> column = merge.column();
    column
        .filter(Column.Numeric.class::isInstance)
        .flatMap(numeric -> merge.unit())
        .ifPresent(unit -> units.put(merge.name(), unit));
    Multiset<Double> votes = TreeMultiset.create();
    sites.values().forEach(site -> site.placeholdersOf(merge.name()).forEach(votes::add));
    Set<Double> agreed = Sets.filter(votes.elementSet(), value -> votes.count(value) > f);
    if (!agreed.isEmpty()) {
      placeholders.put(merge.name(), ImmutableList.copyOf(agreed));
    }
    overview.add(
        List.of(
            Escape.excerpt(merge.name()) + role,
            column
                .map(SummaryDifferences::describe)
                .orElse("left out: it is constant, or too few sites have similar values")));
    return column;
  }

  private Label label() {
    List<ColumnSummary> labels = sites.values().stream().map(TableSummary::label).toList();
    Column column =
        ColumnMerge.elected(labels.stream().map(ColumnSummary::key), quorum - 1)
            .flatMap(key ->
                merge(labels.stream().filter(one -> one.key().equals(key)).toList(), " (label)"))
            .filter(merged -> !(merged instanceof Column.Text))
            .map(merged ->
                merged instanceof Column.Categorical all ? inOneCase(all, labels) : merged)
            .filter(merged -> merged instanceof Column.Numeric || merged.width() > 1)
            .orElseThrow(this::noCommonLabel);
    return column instanceof Column.Numeric numeric
        ? new Label.Value(column.name(), numeric.scaling())
        : new Label.Classes(column.name(), ((Column.Categorical) column).categories());
  }

  private UserException noCommonLabel() {
    List<String> labels = new ArrayList<>();
    for (String site : sites.keySet()) {
      ColumnSummary own = sites.get(site).label();
      String values = SummaryDifferences.describe(own);
      labels.add(Escape.excerpt(site) + " has " + Escape.quoted(own.name()) + " with " + values);
    }
    return new UserException(
        "merge: too few summaries agree on the label's name, and on its scale or two of its classes (%s); have the sites map it alike"
            .formatted(String.join("; ", labels)));
  }

  /**
   * Keeps the commonest of the classes that differ only in case, unless over f sites tell them
   * apart. If over f sites write each, only they can say whether these are one.
   */
  private Column inOneCase(Column.Categorical label, List<ColumnSummary> reports) {
    ToLongFunction<List<String>> votes =
        names ->
            reports.stream().filter(site -> site.categories().keySet().containsAll(names)).count();
    Map<String, String> commonest = new HashMap<>();
    List<String> classes = new ArrayList<>(label.categories());
    for (String name :
        ImmutableList.sortedCopyOf(
            Comparator.comparingLong(word -> -votes.applyAsLong(List.of(word))), classes)) {
      String key = name.toLowerCase(Locale.ROOT);
      String other = commonest.putIfAbsent(key, name);
      if (other != null && votes.applyAsLong(List.of(name, other)) <= f) {
        if (votes.applyAsLong(List.of(name)) > f
            && !Inference.ANSWERS.contains(key)
            && !key.matches("[yn]")) {
          throw new UserException(
              "merge: the sites' classes %s and %s differ only in case; have the sites map them to one spelling if they are one class, or to different names if they are not"
                  .formatted(Escape.quoted(other), Escape.quoted(name)));
        }
        classes.remove(name);
      }
    }
    return new Column.Categorical(label.name(), ImmutableList.copyOf(classes));
  }

  /** The text of the schema's file. */
  public String toJson() {
    return SchemaAnnotations.NONE
        .withUnits(units)
        .withTreatment(Treatment.of(placeholders))
        .toJson(schema);
  }

  /** Rows of a column's name, and what became of it. */
  public List<List<String>> overview() {
    return List.copyOf(overview);
  }

  /** Rows of a site, a column, and how the site differs there from the schema. */
  public List<List<String>> differences() {
    List<List<String>> rows = new ArrayList<>();
    sites.forEach((site, summary) ->
        SummaryDifferences.find(
            summary,
            schema,
            (column, text) ->
                rows.add(List.of(Escape.oneLine(site), Escape.excerpt(column), text))));
    return rows;
  }
}
