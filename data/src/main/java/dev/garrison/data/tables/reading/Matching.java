package dev.garrison.data.tables.reading;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Multiset;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds a schema's columns in a file: by name, or by position if the schema has no header. */
public final class Matching {
  private final TableFile file;
  private final Label label;
  private final TableInputs table;
  private final ColumnNames names;
  private final Notes notes;
  private final MissingValues missing;

  /** The columns that the file lacks, and that come from its dates. */
  private final Map<String, DatePart.Source> computed;

  /** The marks that the file lacks, with the columns that they mark. */
  private final Map<String, String> marks;

  private final SchemaAnnotations annotations;

  /** For each column of the schema that the file has. */
  private final Map<String, Integer> positions;

  private boolean surveyed;

  public Matching(TableFile file, Schema schema, SchemaAnnotations annotations) {
    this.annotations = annotations;
    this.file = file;
    label = schema.label();
    names = file.names();
    notes = file.notes();
    table = table(schema, notes);
    missing =
        new MissingValues(
            table.notation().missingValues().map(file::vocabulary), file.format().literal(), false);
    computed = DatePart.sources(table);
    computed.keySet().removeIf(name -> names.find(name).isPresent());
    marks = MissingMarks.sources(table);
    marks.keySet().removeIf(name -> names.find(name).isPresent());
    positions = table.notation().header() ? byName() : byPosition();
    if (!file.isPrivate()) {
      annotations.sourceColumn().flatMap(this::position).ifPresent(file.sources()::readFrom);
    }
  }

  private Optional<Integer> position(String name) {
    return table.notation().header() ? names.find(name) : Optional.ofNullable(positions.get(name));
  }

  /** Opens a file in which a schema's columns are expected. */
  public static TableFile open(
      Path path, TableFormat format, Schema schema, Mapping mapping, Notes notes) {
    TableInputs table = table(schema, notes);
    boolean header = table.notation().header();
    List<String> expected = header ? known(table, schema.label()) : List.of();
    Function<Notes, TableFile> opener =
        own -> TableFile.open(path, format.orHeader(header), expected, false, mapping, own);
    TableFile file = opener.apply(notes);
    // On some systems, all readers of a descriptor share one position
    if (notes.isAboutStoredFile()
        && !path.startsWith("/dev/stdin")
        && !path.startsWith("/dev/fd")) {
      file.sources().reopenWith(() -> opener.apply(Notes.unlogged(path)));
    }
    return file;
  }

  public static TableInputs table(Schema schema, Notes notes) {
    if (schema.inputs() instanceof TableInputs table) {
      return table;
    }
    throw notes.refusal("the schema is one of images or arrays; give one of a table");
  }

  /** Returns the names of a schema's columns, and then its label's. */
  public static List<String> known(TableInputs table, Label label) {
    return Stream.concat(table.names().stream(), Stream.of(label.name())).toList();
  }

  public Fields fields(boolean labelled) {
    List<String> needed =
        Stream.concat(
                table.columns().stream().map(Column::name),
                Stream.of(label.name()).filter(name -> labelled))
            .filter(this::isWritten)
            .toList();
    List<String> absent = needed.stream().filter(name -> !positions.containsKey(name)).toList();
    if (!absent.isEmpty()) {
      throw notes.refusal(
          "lacks the column%s %s (%s); give it the columns of the training table%s",
          absent.size() > 1 ? "s" : "",
          Notes.some(absent),
          names.describe(),
          PositionalNames.matches(known(table, label))
              ? ", which are named by their positions, with the header 0,1,2 and so on"
              : "");
    }
    // Rows that lack an earlier cell would be predicted from the wrong columns
    List<String> unreached =
        needed.stream().filter(name -> file.isUnreached(positions.get(name))).toList();
    if (!unreached.isEmpty()) {
      throw notes.refusal(
          "its rows end before %s, which the model needs; give each row a cell for each name in the header",
          Notes.some(unreached));
    }
    checkOthers(needed.stream().map(positions::get).collect(Collectors.toSet()));
    List<Field> all = new ArrayList<>();
    boolean markers = !labelled || table.missing() != TableInputs.Missing.REFUSE;
    table
        .columns()
        .forEach(column ->
            all.add(field(column, markers ? MissingValues::amongWords : String::isEmpty)));
    if (labelled) {
      all.add(labelField());
    }
    List<String> constants =
        table.columns().stream().filter(ConstantColumns::includes).map(Column::name).toList();
    if (!constants.isEmpty()) {
      notes.info(
          "columns that were constant when the schema was made are left out: "
              + Notes.some(constants));
    }
    Fields fields = new Fields(all, table.ignored());
    confer(fields);
    return fields;
  }

  private Field field(Column column, Predicate<String> missingWords) {
    String name = column.name();
    if (marks.containsKey(name)) {
      return values(marks.get(name), false).mark(MissingMarks.values((Column.Categorical) column));
    } else if (column instanceof Column.SparseVector vector) {
      return Field.ofVectors(new FileColumn(file, positions.get(name)), vector);
    } else if (column instanceof Column.Text text) {
      return Field.ofText(new FileColumn(file, positions.get(name)), text, false);
    } else if (column instanceof Column.Numeric numeric) {
      return values(name, numeric.date());
    }
    List<String> categories = ((Column.Categorical) column).categories();
    DatePart.Source source = computed.get(name);
    return source == null
        ? words(name, categories, missingWords)
        : values(source.date(), true).part(source.part(), new Vocabulary(categories, true));
  }

  /** Lets the columns decide for each other. A source's rows can lie anywhere in the file. */
  private void confer(Fields fields) {
    ValueParser.confer(fields.parsers(), table.notation());
    if (!file.sources().areKnown()) {
      return;
    }
    // A scaling shows the size of the file's numbers, unless the mapping converts them
    Map<String, Column> columns =
        Maps.uniqueIndex(Iterables.concat(table.columns(), List.of(asColumn(label))), Column::name);
    for (ValueParser parser : fields.parsers()) {
      if (columns.get(parser.name) instanceof Column.Numeric numeric
          && !ConstantColumns.includes(numeric)
          && file.conversion(parser.name).isEmpty()) {
        parser.bySource().ifPresent(notation -> notation.expect(numeric.scaling()));
      }
    }
    fields.parsers().forEach(parser -> parser.surveyOnDemand(() -> survey(fields)));
  }

  private void survey(Fields fields) {
    if (!surveyed) {
      surveyed = true;
      file.sources().lookAhead(file, row -> fields.all().forEach(field -> field.observe(row)));
    }
  }

  private Field labelField() {
    return label instanceof Label.Classes classes
        ? words(label.name(), classes.names(), MissingValues::amongNumbers)
        : values(label.name(), false);
  }

  /** The label's column alone, if the file has it. */
  public Optional<Field> label() {
    if (!positions.containsKey(label.name())) {
      return Optional.empty();
    }
    Field field = labelField();
    confer(new Fields(List.of(field), table.ignored()));
    return Optional.of(field);
  }

  private void checkOthers(Set<Integer> needed) {
    Set<Integer> matched = new HashSet<>(positions.values());
    for (int second : names.repeats().keySet()) {
      int first = names.repeats().get(second);
      if (needed.contains(first) && !matched.contains(second)) {
        throw notes.refusal(
            "the name %s occurs twice, in columns %d and %d; rename one",
            Escape.quoted(names.get(first)), first, second);
      }
    }
    List<String> others =
        IntStream.range(0, names.size())
            .filter(k -> !matched.contains(k))
            .mapToObj(names::get)
            .toList();
    if (!others.isEmpty()) {
      notes.info("columns that are not in the schema are left out: " + Notes.some(others));
    }
  }

  private Map<String, Integer> byName() {
    List<String> known = known(table, label);
    Multiset<String> keys = HashMultiset.create(Lists.transform(known, ColumnNames::key));
    Map<String, Integer> found = new HashMap<>();
    for (String name : known) {
      // Where the schema has both x and X, neither stands in for the other
      names
          .find(name)
          .filter(k -> names.get(k).equals(name) || keys.count(ColumnNames.key(name)) == 1)
          .ifPresent(k -> found.put(name, k));
    }
    return found;
  }

  /** The file has all columns, all but the label, or only the inputs, in their original order. */
  private Map<String, Integer> byPosition() {
    List<String> all = written(known(table, label));
    Set<String> given = new HashSet<>(all);
    if (!IntStream.range(0, all.size()).allMatch(k -> given.contains(Integer.toString(k)))) {
      throw notes.refusal(
          "the schema has no header, so its columns, label and ignored columns must be named 0 to %d; correct it",
          all.size() - 1);
    }
    List<String> inputs = written(Lists.transform(table.columns(), Column::name));
    List<String> present =
        Stream.of(all, written(table.names()), inputs)
            .filter(some -> some.size() == names.size())
            .findFirst()
            .orElseThrow(() ->
                notes.refusal(
                    "has %s, but the training table had %d, or %d without the label; give it the same",
                    Phrases.count(names.size(), "column"), all.size(), all.size() - 1));
    if (present.size() < all.size() && !table.ignored().isEmpty()) {
      notes.warn(
          "has no names to match; its columns are taken for those of the training table without the label"
              + (present.size() == inputs.size() ? " and the ignored ones" : ""));
    }
    Map<String, Integer> found = new HashMap<>();
    present.stream()
        .sorted(Comparator.comparingInt(Integer::parseInt))
        .forEachOrdered(name -> found.put(name, found.size()));
    return found;
  }

  private boolean isWritten(String column) {
    return !computed.containsKey(column) && !marks.containsKey(column);
  }

  private List<String> written(List<String> columns) {
    return columns.stream().filter(this::isWritten).toList();
  }

  private Field values(String name, boolean date) {
    int position = positions.get(name);
    Predicate<String> lacks = missing.inNumbers();
    ValueParser parser = new ValueParser(file, position, name, date);
    parser.allowUnit(annotations.units().getOrDefault(name, ""));
    if (!file.sources().areKnown()) {
      file.sample().stream()
          .filter(row -> !lacks.test(row.cell(position)))
          .forEach(parser::observe);
    }
    Field field = Field.ofValues(parser, lacks, false);
    field.placeholders().addAll(annotations.treatment().placeholdersOf(name));
    return field;
  }

  private Field words(String name, List<String> known, Predicate<String> usual) {
    Vocabulary vocabulary = file.vocabulary(known);
    Field field =
        Field.ofWords(
            new FileColumn(file, positions.get(name)),
            name,
            missing.inWords(usual).and(cell -> !vocabulary.has(cell)),
            vocabulary,
            false);
    for (String word : file.isPrivate() ? known : List.<String>of()) {
      String taken = known.get(vocabulary.find(word));
      if (!taken.equals(word)) {
        field.warn(
            "%s: under a privacy budget, %s counts as %s, since one row can change how a column is spelt; if they differ, rename one in the schema and with a mapping",
            Escape.quoted(word), Escape.quoted(taken));
        break;
      }
    }
    return field;
  }

  public static Column asColumn(Label label) {
    return label instanceof Label.Value value
        ? new Column.Numeric(label.name(), false, value.scaling(), value.scaling().mean())
        : new Column.Categorical(label.name(), ((Label.Classes) label).names());
  }

  /** Returns the inputs, and then a regression's label, in the order of a row's cells. */
  public static List<Column> columnsAndLabel(Schema schema) {
    List<Column> columns = new ArrayList<>(((TableInputs) schema.inputs()).columns());
    if (schema.label() instanceof Label.Value label) {
      columns.add(asColumn(label));
    }
    return columns;
  }
}
