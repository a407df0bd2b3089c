package dev.garrison.experiments.schema;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import com.google.gson.JsonPrimitive;
import dev.garrison.core.files.StoredFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.DoubleFunction;
import java.util.stream.Collectors;

/** Writes a schema's JSON with a line per column, so that it is easy to edit and to compare. */
record SchemaWriter(DoubleFunction<String> numbers, SchemaAnnotations annotations) {
  /** The version of the JSON. */
  static final int FORMAT = StoredFormat.SCHEMA.current();

  static String text(Schema schema, SchemaAnnotations annotations) {
    boolean displayed = annotations.displayedImages() && schema.inputs() instanceof ImageInputs;
    SchemaWriter writer = new SchemaWriter(Double::toString, annotations);
    List<String> members = new ArrayList<>();
    members.add(member("format", FORMAT));
    members.addAll(writer.inputs(schema.inputs(), true));
    if (displayed) {
      members.add(member("as-displayed", true));
    }
    members.add(member("label", writer.label(schema.label())));
    if (schema.inputs() instanceof TableInputs table) {
      Notation notation = table.notation();
      members.add(member("ignored", texts(table.ignored())));
      members.add(member("missing", quoted(word(table.missing()))));
      notation.missingValues().ifPresent(all -> members.add(member("missing-values", texts(all))));
      members.add(member("header", notation.header()));
      members.add(member("decimal", quoted(word(notation.decimal()))));
      members.add(member("date-order", quoted(word(notation.dates()))));
      annotations.sourceColumn().ifPresent(name -> members.add(member("source", quoted(name))));
      if (annotations.sourceColumn().isPresent() && !annotations.moments().isEmpty()) {
        members.add(member("moments", writer.moments()));
      }
      if (annotations.fillsMerged()) {
        members.add(member("fill-merged", true));
      }
      Treatment treatment = annotations.treatment();
      if (treatment.keepsTotals()) {
        members.add(member("totals", quoted("keep")));
      }
      treatment.split().ifPresent(method -> members.add(member("split", quoted(method))));
      treatment.splitBy().ifPresent(name -> members.add(member("split-by", quoted(name))));
    }
    return "{\n  " + String.join(",\n  ", members) + "\n}\n";
  }

  /** What sites must agree on. Numbers are hexadecimal, since JDKs differ in decimal digits. */
  static String meaning(Schema schema) {
    SchemaWriter writer = new SchemaWriter(Double::toHexString, SchemaAnnotations.NONE);
    boolean fills =
        schema.inputs() instanceof TableInputs table && table.missing() == TableInputs.Missing.MEAN;
    return writer.inputs(schema.inputs(), fills) + writer.label(schema.label());
  }

  /** A constant as the JSON spells it. */
  static String word(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  private List<String> inputs(Inputs inputs, boolean fills) {
    if (inputs instanceof TableInputs table) {
      return List.of(
          member("inputs", quoted("table")),
          member("columns", lines(table.columns().stream().map(c -> column(c, fills)).toList())));
    }
    if (inputs instanceof ImageInputs image) {
      return List.of(
          member("inputs", quoted("image")),
          member("height", image.height()),
          member("width", image.width()),
          member("resize", quoted(word(image.resize()))),
          channels(image.channels()),
          member("standardize-each", image.standardizeEach()));
    }
    List<String> members =
        Lists.newArrayList(member("inputs", quoted("array")), member("shape", inputs.shape()));
    if (inputs instanceof ArrayInputs array && !array.channels().isEmpty()) {
      members.add(channels(array.channels()));
    }
    return members;
  }

  private String channels(List<Scaling> all) {
    return member("channels", lines(Lists.transform(all, channel -> "{" + scaling(channel) + "}")));
  }

  private String column(Column column, boolean fills) {
    if (column instanceof Column.Numeric numeric) {
      boolean ownFill = fills && numeric.fill() != numeric.scaling().mean();
      return named(
          column.name(),
          numeric.date() ? "date" : "number",
          scaling(numeric.scaling())
              + notes(column.name())
              + (ownFill ? ", " + member("fill", numbers.apply(numeric.fill())) : ""));
    }
    if (column instanceof Column.SparseVector vector) {
      List<List<Object>> elements =
          Streams.zip(
                  vector.elements().stream(),
                  vector.scalings().stream(),
                  (position, scaling) ->
                      List.<Object>of(
                          position,
                          numbers.apply(scaling.mean()),
                          numbers.apply(scaling.deviation())))
              .toList();
      return named(
          column.name(),
          "vector",
          member("size", vector.size()) + ", " + member("elements", elements));
    }
    if (column instanceof Column.Text text) {
      // Revision 1 is not written, so that stored schemas keep their digests
      String revision = text.revision() == 1 ? "" : ", " + member("revision", text.revision());
      return named(column.name(), "text", member("buckets", column.width()) + revision);
    }
    List<String> categories = ((Column.Categorical) column).categories();
    return named(
        column.name(),
        "category",
        member("categories", texts(categories))
            + (annotations.constantWords().contains(column.name())
                ? ", " + member("constant", true)
                : ""));
  }

  private String label(Label label) {
    return label instanceof Label.Classes classes
        ? named(label.name(), "class", member("classes", texts(classes.names())))
        : named(
            label.name(), "number", scaling(((Label.Value) label).scaling()) + notes(label.name()));
  }

  /** Returns the annotations of a column of numbers or dates. */
  private String notes(String column) {
    String unit = annotations.units().get(column);
    List<Double> placeholders = annotations.treatment().placeholders().get(column);
    return (unit == null ? "" : ", " + member("unit", quoted(unit)))
        + (placeholders == null ? "" : ", " + member("placeholders", placeholders));
  }

  private String scaling(Scaling scaling) {
    return member("mean", numbers.apply(scaling.mean()))
        + ", "
        + member("deviation", numbers.apply(scaling.deviation()));
  }

  private static String named(String name, String kind, String rest) {
    return "{%s, %s, %s}"
        .formatted(member("name", quoted(name)), member("kind", quoted(kind)), rest);
  }

  private static String member(String key, Object json) {
    return quoted(key) + ": " + json;
  }

  private static String lines(List<String> json) {
    return "[\n    " + String.join(",\n    ", json) + "\n  ]";
  }

  private String moments() {
    return annotations.moments().entrySet().stream()
        .map(column -> member(column.getKey(), "{" + scaling(column.getValue()) + "}"))
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String texts(List<String> texts) {
    return texts.stream().map(SchemaWriter::quoted).collect(Collectors.joining(", ", "[", "]"));
  }

  private static String quoted(String text) {
    return new JsonPrimitive(text).toString();
  }
}
