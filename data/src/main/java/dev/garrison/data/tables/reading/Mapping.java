package dev.garrison.data.tables.reading;

import com.google.common.collect.ImmutableMap;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.Phrases;
import dev.garrison.core.text.UserJson;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Renames a table's columns, replaces cells and converts units, as a user's file says. Immutable.
 */
public record Mapping(List<String> header, List<Entry> entries, Optional<Schema> predicted) {
  public static final Mapping NONE = new Mapping(List.of(), List.of(), Optional.empty());

  /** What becomes of the file's column {@code from}. */
  public record Entry(
      String name,
      String from,
      Vocabulary cells,
      Optional<Vocabulary> otherwise,
      List<String> replacements,
      List<Boolean> numbers,
      Optional<DoubleUnaryOperator> conversion) {
    private int find(String cell) {
      if (replacements.isEmpty()) {
        return Vocabulary.UNKNOWN;
      }
      return (cells.has(cell) ? cells : otherwise.orElse(cells)).find(cell);
    }

    private Entry comparing(UnaryOperator<String> key) {
      Optional<Vocabulary> byKey = Optional.of(Vocabulary.byKey(cells.words(), key));
      return new Entry(name, from, cells, byKey, replacements, numbers, conversion);
    }

    boolean replaces(String cell) {
      return find(cell) != Vocabulary.UNKNOWN;
    }

    /** Whether a cell becomes a number of JSON, which has a decimal point in any file. */
    public boolean givesNumber(String cell) {
      return replaces(cell) && numbers.get(find(cell));
    }

    String replace(String cell) {
      int found = find(cell);
      return found == Vocabulary.UNKNOWN ? cell : replacements.get(found);
    }
  }

  public static Mapping of(Optional<Path> file) {
    return file.map(Mapping::read).orElse(NONE);
  }

  private static Mapping read(Path file) {
    UserJson json = UserJson.read(file);
    json.find(StoredFormat.KEY)
        .ifPresent(format -> StoredFormat.SITE_DATA.check(file, format.word()));
    json.allowOnly(StoredFormat.KEY, "header", "columns");
    return new Mapping(
        json.find("header").stream()
            .flatMap(list -> list.items().stream())
            .map(name -> Words.tidy(name.word()))
            .toList(),
        json.find("columns").stream()
            .flatMap(all -> all.members().entrySet().stream())
            .map(column -> entry(Words.tidy(column.getKey()), column.getValue()))
            .toList(),
        Optional.empty());
  }

  /** The same for new examples, whose file needs only a schema's inputs. */
  public Mapping forInputsOf(Schema schema) {
    return new Mapping(header, entries, Optional.of(schema));
  }

  /** The same, but a cell that is not listed as it is written goes by its key. */
  Mapping comparing(UnaryOperator<String> key) {
    return new Mapping(header, entries.stream().map(one -> one.comparing(key)).toList(), predicted);
  }

  private static Entry entry(String name, UserJson json) {
    json.allowOnly("from", "values", "multiply", "divide", "add");
    Map<String, UserJson> values =
        json.find("values").map(UserJson::members).orElse(ImmutableMap.of());
    double factor =
        Optional.ofNullable(json.members().get("multiply")).map(Mapping::nonZero).orElse(1.0);
    double divisor =
        Optional.ofNullable(json.members().get("divide")).map(Mapping::nonZero).orElse(1.0);
    double offset = Optional.ofNullable(json.members().get("add")).map(UserJson::real).orElse(0.0);
    return new Entry(
        name,
        json.find("from").map(UserJson::word).orElse(name),
        new Vocabulary(values.keySet().stream().map(Words::tidy).toList(), false),
        Optional.empty(),
        values.values().stream()
            .map(value -> value.isNull() ? "" : Words.tidy(value.word()))
            .toList(),
        values.values().stream().map(value -> !value.isText()).toList(),
        factor == divisor && offset == 0
            ? Optional.empty()
            : Optional.of(value -> value * factor / divisor + offset));
  }

  private static double nonZero(UserJson json) {
    if (json.real() == 0) {
      throw json.expected("a number other than 0");
    }
    return json.real();
  }

  /** The names that some mapped columns have in the file. */
  List<String> sources(List<String> names) {
    return names.stream()
        .map(name ->
            entries.stream()
                .filter(entry -> alike(entry.name(), name))
                .map(Entry::from)
                .findFirst()
                .orElse(name))
        .toList();
  }

  private static boolean alike(String one, String other) {
    return ColumnNames.key(one).equals(ColumnNames.key(other));
  }

  /** Whether this mapping names the columns, because none of a file's first rows does. */
  boolean suppliesHeader(List<Row> first) {
    Set<String> keys = header.stream().map(ColumnNames::key).collect(Collectors.toSet());
    return !header.isEmpty()
        && first.stream().noneMatch(row -> 2 * ColumnNames.count(row, keys) > row.width());
  }

  /** The header for a file of some width. New examples may lack the label. */
  Row header(int width, Notes notes) {
    List<String> names = new ArrayList<>(header);
    if (width < names.size()) {
      sources(predicted.map(schema -> schema.label().name()).stream().toList())
          .forEach(absent -> names.removeIf(name -> alike(name, absent)));
    }
    if (width != names.size()) {
      throw notes.refusal(
          "has %s, but the mapping's header names %d; correct one of them",
          Phrases.count(width, "column"), header.size());
    }
    return new Row(0, names);
  }

  /** The entries by their column's position. */
  Map<Integer, Entry> match(ColumnNames written, Notes notes) {
    if (!entries.isEmpty() && !written.hasHeader()) {
      throw notes.refusal(
          "has no header; name its columns under \"header\" in the mapping, or say header:true");
    }
    Map<Integer, Entry> found = new TreeMap<>();
    for (Entry entry : entries) {
      Optional<Integer> position = written.find(entry.from());
      if (position.isEmpty() && isNeeded(entry)) {
        throw notes.refusal(
            "lacks the mapping's column %s (%s); correct one of them",
            Escape.quoted(entry.from()), written.describe());
      } else if (position.isPresent() && found.put(position.get(), entry) != null) {
        throw notes.refusal(
            "the mapping uses the column %s twice; keep one entry", Escape.quoted(entry.from()));
      }
    }
    for (Entry entry : found.values()) {
      if (written.find(entry.name()).filter(position -> !found.containsKey(position)).isPresent()) {
        throw notes.refusal(
            "the mapping renames %s to %s, which is another column's name; rename that one too",
            Escape.quoted(entry.from()), Escape.quoted(entry.name()));
      }
    }
    return found;
  }

  private boolean isNeeded(Entry entry) {
    return predicted.isEmpty()
        || !(predicted.get().inputs() instanceof TableInputs table)
        || table.columns().stream().anyMatch(column -> alike(column.name(), entry.name()));
  }
}
