package dev.garrison.data.tables.inference;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.math.DoubleMath;
import com.google.common.math.Stats;
import dev.garrison.core.text.Escape;
import dev.garrison.data.notes.TableNote;
import dev.garrison.data.tables.reading.ConstantColumns;
import dev.garrison.data.tables.reading.Field;
import dev.garrison.data.tables.reading.Fields;
import dev.garrison.data.tables.reading.Kind;
import dev.garrison.data.tables.reading.MissingValues;
import dev.garrison.data.tables.reading.Notes;
import dev.garrison.data.tables.reading.Numbers;
import dev.garrison.data.tables.reading.TableFile;
import dev.garrison.data.tables.reading.TableRequest;
import dev.garrison.data.tables.reading.ValueParser;
import dev.garrison.data.tables.reading.Vocabulary;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.experiments.schema.TableLimits;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/**
 * Learns a schema from training rows: scalings, categories in their order of appearance, and
 * classes, which come from all rows and are sorted. It renumbers the rows' words to match.
 */
public final class SchemaFit {
  private final TableFile file;
  private final Fields fields;
  private final TableRequest request;
  private final List<double[]> train;
  private final List<double[]> all;
  private final Notes notes;
  private final boolean dropsConstants;
  private final List<String> constants = new ArrayList<>();
  private final List<TableNote> problems = new ArrayList<>();
  private final Set<String> constantWords = new HashSet<>();
  private final Map<String, Scaling> moments = new LinkedHashMap<>();
  private final Optional<SourceScaling> sources;

  /**
   * @param ofTrain their sources, of which a few cannot decide a scaling or the categories' order
   * @param all the file's rows, the training rows among them
   */
  public SchemaFit(
      TableFile file,
      Fields fields,
      TableRequest request,
      List<double[]> train,
      Optional<RowSources> ofTrain,
      List<double[]> all,
      boolean dropsConstants) {
    this.dropsConstants = dropsConstants && request.scale();
    this.file = file;
    this.fields = fields;
    this.request = request;
    this.train = train;
    this.all = all;
    sources = ofTrain.map(SourceScaling::new);
    notes = file.notes();
  }

  public Schema schema() {
    int inputs = fields.all().size() - 1;
    ImmutableList<Column> columns =
        IntStream.range(0, inputs).mapToObj(this::column).collect(toImmutableList());
    notes.refuseIfAny(problems);
    if (!constants.isEmpty()) {
      String subject = "columns that are constant in the training rows ";
      String names = Notes.some(constants);
      if (dropsConstants) {
        notes.info(subject + "are left out, whatever they hold later: " + names);
      } else {
        notes.warn(
            subject + "spoil predictions for other values, so leave them out with drop: " + names);
      }
    }
    long width = columns.stream().mapToLong(Column::width).sum();
    if (width == 0) {
      List<String> reasons =
          notes.leftOut().entrySet().stream()
              .map(column -> column.getKey() + " is " + column.getValue())
              .toList();
      throw notes.refusal(
          "no column is left as an input%s; it needs one beside the label, with numbers, dates or recurring words",
          reasons.isEmpty() ? "" : " (" + Notes.some(reasons) + ")");
    } else if (width > TableLimits.INPUTS) {
      throw notes.refusal(
          "its columns make %d inputs, more than the limit of %d; leave some out with drop:NAME",
          width, TableLimits.INPUTS);
    }
    Notation notation =
        new Notation(
            file.names().hasHeader(),
            ValueParser.shared(fields.parsers(), false).decimal(),
            ValueParser.shared(fields.parsers(), true).dateOrder(),
            request.missingValues().or(() -> MissingValues.withPlaceholderDates(fields.markers())));
    return new Schema(
        new TableInputs(columns, fields.ignored(), request.missing(), notation), label(inputs));
  }

  private Column column(int k) {
    Field field = fields.all().get(k);
    if (field.isMark()) {
      return new Column.Categorical(field.name(), ImmutableList.copyOf(field.vocabulary().words()));
    } else if (field.kind() == Kind.TEXT) {
      return field.textColumn();
    }
    double[] values = Fields.present(train, k);
    if (field.kind() != Kind.CATEGORY) {
      ColumnAdvice.onNumbers(field, values);
      if (ConstantColumns.areEqual(values)) {
        constants.add(field.name());
        if (dropsConstants) {
          double value = values.length == 0 ? 0 : values[0];
          return new Column.Numeric(
              field.name(), field.kind() == Kind.DATE, ConstantColumns.scaling(value), value);
        }
      }
      return numeric(k, values);
    }
    List<String> words = field.vocabulary().words();
    ImmutableList<String> categories =
        DoubleStream.of(values)
            .mapToObj(word -> words.get((int) word))
            .distinct()
            .collect(toImmutableList());
    if (sources.isPresent()) {
      categories = ImmutableList.sortedCopyOf(categories);
    }
    if (categories.size() > TableLimits.CATEGORIES) {
      problems.add(field.tooManyWords(Integer.toString(categories.size())));
      return new Column.Categorical(field.name(), ImmutableList.of());
    }
    if (field.isComputed() && categories.size() < 2) {
      // Such as the hour of dates without a time
      all.forEach(row -> row[k] = Double.NaN);
      return new Column.Categorical(field.name(), ImmutableList.of());
    }
    if (categories.size() == 1 && values.length == train.size()) {
      constants.add(field.name());
      if (dropsConstants) {
        all.forEach(row -> row[k] = values[0]);
        constantWords.add(field.name());
      }
    }
    ColumnAdvice.onWords(fields, field, all.size());
    renumber(k, categories);
    return new Column.Categorical(field.name(), categories);
  }

  private Column.Numeric numeric(int k, double[] values) {
    Field field = fields.all().get(k);
    Function<double[], Column.Numeric> fit =
        cells ->
            new Column.Numeric(
                field.name(), field.kind() == Kind.DATE, scaling(field, cells), mean(cells));
    if (sources.isEmpty()) {
      return fit.apply(values);
    }
    Column.Numeric voted = sources.get().confirm(row -> train.get(row)[k], fit);
    Stats all = Stats.of(values);
    double deviation = all.count() == 0 ? 0 : all.populationStandardDeviation();
    // Sums in another order differ in their last digits
    if (request.scale()
        && deviation > 0
        && Double.isFinite(deviation)
        && !DoubleMath.fuzzyEquals(deviation, voted.scaling().deviation(), 1e-6 * deviation)) {
      moments.put(field.name(), new Scaling(all.mean(), deviation));
    }
    return voted;
  }

  /** What is stored with the {@link #schema}, which must have been made. */
  public SchemaAnnotations annotations() {
    return SchemaAnnotations.NONE
        .withUnits(fields.units())
        .withMoments(moments)
        .withConstantWords(constantWords)
        .withFillsMerged(file.fillsMerged());
  }

  private Label label(int k) {
    Field field = fields.label();
    if (field.kind() == Kind.NUMBER) {
      return new Label.Value(field.name(), numeric(k, Fields.present(train, k)).scaling());
    }
    // The vocabulary also has the words of rows that were left out
    List<String> words =
        all.stream()
            .mapToInt(row -> (int) row[k])
            .distinct()
            .mapToObj(field.vocabulary().words()::get)
            .toList();
    if (words.size() < 2) {
      throw field.refusal(
          "%s: all rows are of class %s, at least 2 classes are needed; name another column as label, or add rows of another class",
          Escape.quoted(words.get(0)));
    }
    ColumnAdvice.onWords(fields, field, all.size());
    ToDoubleFunction<String> value = word -> Numbers.literal(word, file.separator());
    Comparator<String> order =
        words.stream().mapToDouble(value).noneMatch(Double::isNaN)
            ? Comparator.comparingDouble(value).thenComparing(Comparator.naturalOrder())
            : Comparator.naturalOrder();
    ImmutableList<String> classes = ImmutableList.sortedCopyOf(order, words);
    renumber(k, classes);
    return new Label.Classes(field.name(), classes);
  }

  private void renumber(int k, List<String> order) {
    Field field = fields.all().get(k);
    List<String> words = field.vocabulary().words();
    int[] numbers =
        words.stream().mapToInt(new Vocabulary(order, file.format().literal())::find).toArray();
    Optional<String> unseen = Optional.empty();
    for (double[] row : all) {
      if (!Double.isNaN(row[k])) {
        int word = (int) row[k];
        row[k] = numbers[word] == Vocabulary.UNKNOWN ? Double.NaN : numbers[word];
        if (unseen.isEmpty() && Double.isNaN(row[k])) {
          unseen = Optional.of(words.get(word));
        }
      }
    }
    if (unseen.isPresent()) {
      field.info(
          "%s: test rows have words that no training row has, such as %s; they count as none",
          Escape.quoted(unseen.get()));
    }
  }

  /** The population's deviation, or 1 for a constant. Stored runs depend on these sums' order. */
  private Scaling scaling(Field field, double[] values) {
    double mean = mean(values);
    double variance = 0;
    boolean varies = false;
    for (double value : values) {
      variance += (value - mean) * (value - mean) / values.length;
      varies |= value != values[0];
    }
    if (request.scale() ? !Double.isFinite(variance) : !Float.isFinite((float) mean)) {
      throw ColumnAdvice.tooLarge(field);
    }
    return request.scale()
        ? new Scaling(mean, varies && variance > 0 ? Math.sqrt(variance) : 1)
        : Scaling.NONE;
  }

  private static double mean(double[] values) {
    double mean = 0;
    for (double value : values) {
      mean += value / values.length;
    }
    return mean;
  }
}
