package dev.garrison.experiments.schema;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dev.garrison.core.text.Escape;
import dev.garrison.core.text.UserJson;
import dev.garrison.data.sparse.TextHashing;
import dev.garrison.experiments.schema.Treatment.Method;
import dev.garrison.experiments.schema.Treatment.Totals;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Reads a schema's JSON, which a person may have edited or another site may have sent. */
final class SchemaReader {
  private static final Logger LOG = LogManager.getLogger();

  private SchemaReader() {}

  static Schema schema(UserJson json) {
    UserJson format = json.get("format");
    if (format.integer() > SchemaWriter.FORMAT) {
      throw format
          .error(
              "this release reads schemas up to format %d, not %s"
                  .formatted(SchemaWriter.FORMAT, format))
          .withRemedy("upgrade Garrison");
    } else if (format.integer() < 1) {
      throw format.expected("a version from 1 on");
    }
    Label label = checked(json.get("label"), SchemaReader::label);
    Schema schema = checked(json, all -> new Schema(inputs(all), label));
    warnOfNull(json);
    return schema;
  }

  /** Programs write null for a statistic that they could not compute. Stored runs may have one. */
  private static void warnOfNull(UserJson json) {
    List<UserJson> nulls =
        Stream.concat(
                Stream.of("columns", "channels")
                    .flatMap(key -> json.find(key).stream())
                    .flatMap(list -> list.items().stream()),
                Stream.of(json.get("label")))
            .flatMap(part ->
                Stream.of("mean", "deviation", "fill")
                    .map(part.members()::get)
                    .filter(Objects::nonNull))
            .filter(UserJson::isNull)
            .toList();
    if (!nulls.isEmpty()) {
      LOG.warn(
          nulls
              .get(0)
              .error(
                  "is null (%d in all), which counts as 0 for a mean, 1 for a deviation and the mean for a fill; write a number"
                      .formatted(nulls.size()))
              .getMessage());
    }
  }

  static SchemaAnnotations annotations(UserJson json) {
    Map<String, String> units = new LinkedHashMap<>();
    Map<String, ImmutableList<Double>> placeholders = new LinkedHashMap<>();
    Set<String> constants = new HashSet<>();
    List<UserJson> columns = new ArrayList<>();
    json.find("columns").ifPresent(list -> columns.addAll(list.items()));
    columns.add(json.get("label"));
    for (UserJson column : columns) {
      String name = column.get("name").word();
      if (flag(column, "constant")) {
        constants.add(name);
      }
      column.find("unit").ifPresent(unit -> units.put(name, unit.text()));
      column
          .find("placeholders")
          .ifPresent(all -> placeholders.put(name, list(all, UserJson::real)));
    }
    return new SchemaAnnotations(
        ImmutableMap.copyOf(units),
        flag(json, "as-displayed"),
        ImmutableSet.copyOf(constants),
        flag(json, "fill-merged"),
        json.find("source").map(UserJson::word),
        moments(json),
        treatment(json, placeholders));
  }

  private static ImmutableMap<String, Scaling> moments(UserJson json) {
    Function<UserJson, Scaling> scaling =
        both -> new Scaling(both.get("mean").real(), both.get("deviation").real());
    Map<String, UserJson> columns =
        json.find("moments").map(UserJson::members).orElse(ImmutableMap.of());
    return ImmutableMap.copyOf(Maps.transformValues(columns, column -> checked(column, scaling)));
  }

  private static Treatment treatment(
      UserJson json, Map<String, ImmutableList<Double>> placeholders) {
    Optional<String> column = json.find("split-by").map(UserJson::word);
    Optional<Method> split = json.find("split").map(given -> constant(json, "split", Method.HASH));
    if (column.isPresent() && split.equals(Optional.of(Method.RANDOM))) {
      throw json.get("split").error("a random split has no split-by; remove one");
    }
    return new Treatment(
        ImmutableMap.copyOf(placeholders),
        constant(json, "totals", Totals.DROP) == Totals.KEEP,
        split.map(SchemaWriter::word),
        column);
  }

  private static Inputs inputs(UserJson json) {
    return switch (json.get("inputs").text()) {
      case "table" -> table(json);
      case "image" -> image(json);
      case "array" -> {
        json.allowOnly("format", "inputs", "label", "shape", "channels");
        yield new ArrayInputs(
            list(json.get("shape"), UserJson::integer),
            json.find("channels").map(SchemaReader::channels).orElse(ImmutableList.of()));
      }
      default -> throw json.get("inputs").expected("table, image or array");
    };
  }

  private static TableInputs table(UserJson json) {
    json.allowOnly(
        "format",
        "inputs",
        "label",
        "columns",
        "ignored",
        "missing",
        "missing-values",
        "header",
        "decimal",
        "date-order",
        "source",
        "moments",
        "fill-merged",
        "totals",
        "split",
        "split-by");
    TableInputs table =
        new TableInputs(
            list(json.get("columns"), SchemaReader::column),
            json.find("ignored").map(SchemaReader::words).orElse(ImmutableList.of()),
            constant(json, "missing", TableInputs.Missing.REFUSE),
            new Notation(
                json.find("header").map(UserJson::bool).orElse(true),
                constant(json, "decimal", Notation.Decimal.AUTO),
                constant(json, "date-order", Notation.DateOrder.AUTO),
                json.find("missing-values").map(SchemaReader::words)));
    if (table.width() > TableLimits.INPUTS) {
      throw json.get("columns")
          .error(
              "they make %d inputs, more than the limit of %d"
                  .formatted(table.width(), TableLimits.INPUTS));
    }
    json.get("label")
        .find("classes")
        .ifPresent(classes -> Checks.distinct("class", words(classes)));
    return table;
  }

  private static Column column(UserJson json) {
    String name = json.get("name").word();
    String kind = json.get("kind").text();
    return switch (kind) {
      case "number", "date" -> {
        json.allowOnly("name", "kind", "mean", "deviation", "fill", "unit", "placeholders");
        Scaling scaling = scaling(json);
        yield new Column.Numeric(
            name, kind.equals("date"), scaling, real(json, "fill", scaling.mean()));
      }
      case "category" -> {
        json.allowOnly("name", "kind", "categories", "constant");
        if (flag(json, "constant") && json.get("categories").items().size() != 1) {
          throw json.get("constant").error("goes with exactly one category; remove it");
        }
        yield new Column.Categorical(name, words(json.get("categories")));
      }
      case "vector" -> vector(name, json);
      case "text" -> {
        json.allowOnly("name", "kind", "buckets", "revision");
        yield new Column.Text(
            name,
            json.find("buckets").map(UserJson::integer).orElse(TextHashing.DEFAULT_BUCKETS),
            json.find("revision").map(UserJson::integer).orElse(1));
      }
      default -> throw json.get("kind").expected("number, date, category or text");
    };
  }

  private static Column vector(String name, UserJson json) {
    json.allowOnly("name", "kind", "size", "elements");
    ImmutableList.Builder<Integer> elements = ImmutableList.builder();
    ImmutableList.Builder<Scaling> scalings = ImmutableList.builder();
    for (UserJson element : json.get("elements").items()) {
      List<UserJson> numbers = element.items();
      if (numbers.size() != 3) {
        throw element.expected("a position, a mean and a deviation");
      }
      elements.add(numbers.get(0).integer());
      scalings.add(new Scaling(numbers.get(1).real(), numbers.get(2).real()));
    }
    return new Column.SparseVector(
        name, json.get("size").integer(), elements.build(), scalings.build());
  }

  private static boolean flag(UserJson json, String key) {
    return json.find(key).map(UserJson::bool).orElse(false);
  }

  private static ImageInputs image(UserJson json) {
    json.allowOnly(
        "format",
        "inputs",
        "label",
        "height",
        "width",
        "resize",
        "channels",
        "standardize-each",
        "as-displayed");

    return new ImageInputs(
        json.get("height").integer(),
        json.get("width").integer(),
        channels(json.get("channels")),
        constant(json, "resize", ImageInputs.Resize.NONE),
        flag(json, "standardize-each"));
  }

  private static ImmutableList<Scaling> channels(UserJson json) {
    json.items().forEach(channel -> channel.allowOnly("mean", "deviation"));
    return list(json, SchemaReader::scaling);
  }

  private static Label label(UserJson json) {
    String name = json.get("name").word();
    return switch (json.get("kind").text()) {
      case "class" -> {
        json.allowOnly("name", "kind", "classes");
        yield new Label.Classes(name, words(json.get("classes")));
      }
      case "number" -> {
        json.allowOnly("name", "kind", "mean", "deviation", "unit", "placeholders");
        yield new Label.Value(name, scaling(json));
      }
      default -> throw json.get("kind").expected("class or number");
    };
  }

  private static Scaling scaling(UserJson json) {
    return new Scaling(real(json, "mean", 0), real(json, "deviation", 1));
  }

  private static double real(UserJson json, String key, double otherwise) {
    return json.find(key).map(UserJson::real).orElse(otherwise);
  }

  private static <E extends Enum<E>> E constant(UserJson json, String key, E otherwise) {
    List<E> all = List.of(otherwise.getDeclaringClass().getEnumConstants());
    List<String> words = all.stream().map(SchemaWriter::word).toList();
    int index =
        json.find(key).map(word -> words.indexOf(word.text())).orElse(all.indexOf(otherwise));
    if (index < 0) {
      throw json.get(key).expected("one of " + String.join(", ", words));
    }
    return all.get(index);
  }

  private static ImmutableList<String> words(UserJson json) {
    return list(json, UserJson::word);
  }

  private static <T> ImmutableList<T> list(UserJson json, Function<UserJson, T> reader) {
    return json.items().stream().map(item -> checked(item, reader)).collect(toImmutableList());
  }

  /** Gives a constructor's refusal its place in the file. */
  private static <T> T checked(UserJson json, Function<UserJson, T> reader) {
    try {
      return reader.apply(json);
    } catch (IllegalArgumentException e) {
      throw json.error(Escape.excerpt(e.getMessage())).because(e);
    }
  }
}
