package dev.garrison.experiments.internal.tables;

import com.google.common.primitives.ImmutableLongArray;
import dev.garrison.core.internal.Internal;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Makes the schema of a table that does not fit in memory. */
@Internal
public final class SampledSchema {
  private SampledSchema() {}

  /**
   * The text of the request's schema, or else of one that is learnt from a {@link RowSample}.
   *
   * @param annotations of the request's schema
   * @param files at least one, below the root
   */
  public static String of(
      TableRequest request,
      TableOptions options,
      SchemaAnnotations annotations,
      Path root,
      List<Path> files) {
    Notes notes = new Notes(request.file());
    if (request.schema().isPresent()) {
      Schema schema = ImposedSchema.of(request, options, notes);
      Notes quiet = new Notes(files.get(0), unlogged -> {});
      try (TableFile file =
          StreamedTable.open(root, files.get(0), request.format(), schema, quiet)) {
        ImposedSchema.checkColumns(
            request, file, new Matching(file, schema, annotations).fields(true));
      }
      return annotations.withConstantWords(Set.of()).toJson(schema);
    } else if (request.label().equals(TableRequest.SCHEMAS_LABEL)) {
      throw notes.refusal(
          "argument label is missing; name the column to predict with label:NAME, or give schema:FILE");
    }
    RowSample sample = sample(request, root, files);
    Fields fields;
    try (TableFile file = TableFile.of(sample.rows(), request.format(), notes)) {
      fields = new Inference(file, request, options, Set.of()).fields();
    }
    try (TableFile file = TableFile.of(sample.rows(), request.format(), notes)) {
      file.checkConversions(fields);
      Rows rows = readable(file, fields, request);
      Placeholders.check(fields, rows.values(), notes);
      Leaks.check(fields, rows, notes);
      Outliers.check(fields, rows, notes);
      SchemaFit fit = new SchemaFit(file, fields, request, rows.values(), rows.values(), true);
      Schema schema = fit.schema();
      return fit.annotations().withConstantWords(Set.of()).toJson(schema);
    }
  }

  private static RowSample sample(TableRequest request, Path root, List<Path> files) {
    RowSample sample = null;
    for (Path path : files) {
      Notes quiet = new Notes(path, unlogged -> {});
      try (TableFile file =
          StreamedTable.part(root, path, request.format(), quiet)
              .orElseGet(
                  () ->
                      TableFile.open(
                          path,
                          request.format(),
                          List.of(request.label()),
                          true,
                          Mapping.NONE,
                          quiet))) {
        sample = sample == null ? new RowSample(file, request) : sample;
        sample.add(file);
      }
    }
    return sample;
  }

  /** A few mistakes are left to the pass over the shards, which can name their files. */
  private static Rows readable(TableFile file, Fields fields, TableRequest request) {
    RawRows reader = new RawRows(file, fields, request.missing(), Optional.empty());
    List<double[]> values = new ArrayList<>();
    List<Mistake> mistakes = new ArrayList<>();
    ImmutableLongArray.Builder lines = ImmutableLongArray.builder();
    for (Row row = file.next(); row != null; row = file.next()) {
      try {
        Optional<double[]> read = reader.values(row);
        if (read.isPresent()) {
          values.add(read.get());
          lines.add(row.line());
        }
      } catch (Mistake e) {
        mistakes.add(e);
      }
    }
    if (mistakes.size() > values.size()) {
      throw file.notes().refusal(mistakes.get(0).getMessage());
    } else if (values.isEmpty()) {
      throw RawRows.none(file.notes());
    }
    return new Rows(values, lines.build(), ImmutableLongArray.of());
  }
}
