package dev.garrison.data.tables.reading;

import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Reconciles a schema with the arguments beside it: they may repeat it, but not contradict it. */
public final class ImposedSchema {
  private ImposedSchema() {}

  /**
   * The request's schema, with the request's way to treat missing cells unless that is to refuse.
   */
  public static Schema of(TableRequest request, TableOptions options, Notes notes) {
    Schema schema = request.schema().orElseThrow();
    TableInputs table = Matching.table(schema, notes);
    boolean classes = schema.label() instanceof Label.Classes;

    check(request.classes().orElse(classes) == classes, "task", notes);
    check(!options.calendar() || !DatePart.sources(table).isEmpty(), "calendar:true", notes);
    if (options.identifiers() == TableOptions.Identifiers.DROP) {
      notes.info("the schema chooses the columns, so identifiers:drop is ignored");
    }
    if (options.textBuckets().isPresent()) {
      List<Integer> widths = table.textColumns().stream().map(Column::width).distinct().toList();
      check(widths.equals(List.of(options.textBuckets().getAsInt())), "text-buckets", notes);
    }
    check(request.scale() || !isScaled(table.columns()), "scale:false", notes);
    check(
        request.missingValues().isEmpty()
            || request.missingValues().equals(table.notation().missingValues()),
        "missing-values",
        notes);
    return request.missing() == TableInputs.Missing.REFUSE
        ? schema
        : new Schema(
            new TableInputs(table.columns(), table.ignored(), request.missing(), table.notation()),
            schema.label());
  }

  public static boolean isScaled(List<Column> columns) {
    return columns.stream()
        .anyMatch(one -> one instanceof Column.Numeric x && !x.scaling().equals(Scaling.NONE));
  }

  /** Checks the arguments that name columns. */
  public static void checkColumns(TableRequest request, TableFile file, Fields fields) {
    ColumnNames names = file.names();
    Map<Integer, Kind> kinds =
        fields.all().stream()
            .filter(field -> !field.isComputed())
            .collect(Collectors.toMap(Field::position, Field::kind));
    int last =
        IntStream.range(0, names.size())
            .filter(k ->
                !names.isNameless(k)
                    || (file.isPrivate() && !names.hasHeader())
                    || file.sample().stream().anyMatch(row -> !row.cell(k).isEmpty()))
            .max()
            .orElse(0);
    String label = request.label();
    check(
        label.equals(TableRequest.SCHEMAS_LABEL)
            || names.resolve("label", label, last) == fields.label().position(),
        "label:" + label,
        file.notes());
    for (Kind kind : request.kinds().keySet()) {
      for (String name : request.named(kind, names)) {
        Kind actual =
            fields.ignored().contains(name)
                ? Kind.DROP
                : kinds.getOrDefault(names.resolve(kind.argument(), name, last), Kind.DROP);
        check(actual == kind, kind.argument() + ":" + name, file.notes());
      }
    }
  }

  private static void check(boolean agrees, String argument, Notes notes) {
    if (!agrees) {
      throw notes.refusal(
          argument + " contradicts the schema; leave the argument out, or edit the schema");
    }
  }
}
