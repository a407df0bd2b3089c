package dev.garrison.tools.predict;

import com.google.common.collect.Sets;
import dev.garrison.data.tables.reading.DatePart;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.MissingMarks;
import dev.garrison.experiments.schema.Scaling;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.weights.StoredModel;
import dev.garrison.sites.member.HomeModels;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a model's files say about it. Its owner may have made all of it up.
 *
 * @param label the name of the column that it predicts
 * @param classes empty for a regression
 * @param header whether it finds a table's columns by name
 * @param inputs the columns that it reads
 * @param columns all columns of its training table but the label
 * @param externalFiles the URIs of those of its files that links place outside its folder
 */
record ModelClaims(
    String label,
    List<String> classes,
    boolean header,
    List<String> inputs,
    List<String> columns,
    Origin origin,
    List<String> externalFiles) {
  /**
   * How the model was trained. A hash is empty where the files do not tell.
   *
   * @param weights hash of its weights
   * @param data hash of its training examples
   * @param start hash of the weights that it started from
   * @param scaling hash of a table's schema with means and deviations
   * @param joint whether sites or peers trained it together
   */
  record Origin(String weights, String data, String start, String scaling, boolean joint) {
    static final Origin UNKNOWN = new Origin("", "", "", "", false);

    Origin {
      // A doctored run.json must fail in the model's own process
      Objects.requireNonNull(data);
    }

    private static boolean isJoint(Identity identity) {
      return identity.names(Flags.TRAINER, "peer-to-peer")
          || (identity.names(Flags.EXPERIMENT, "sites")
              && identity.number(Flags.NB_WORKERS, 0) > 1);
    }

    static Origin of(Path dir, Schema schema) {
      Identity identity = SavedRun.find(dir).map(SavedRun::identity).orElse(Identity.NONE);
      boolean scaled =
          schema.inputs() instanceof TableInputs table
              && table.columns().stream()
                  .anyMatch(column ->
                      column instanceof Column.Numeric numeric
                          && !numeric.scaling().equals(Scaling.NONE));
      return new Origin(
          StoredModel.read(dir, 1).hash(),
          identity.data().map(data -> data.train().contents()).orElse(""),
          identity.text(HostFlags.INIT_FROM).orElse(""),
          scaled ? schema.digest() : "",
          HomeModels.isJoint(dir) || isJoint(identity));
    }
  }

  static ModelClaims of(Schema schema, Origin origin, List<String> externalFiles) {
    List<String> classes =
        schema.label() instanceof Label.Classes named ? named.names() : List.of();
    if (!(schema.inputs() instanceof TableInputs table)) {
      return new ModelClaims(
          schema.label().name(), classes, false, List.of(), List.of(), origin, externalFiles);
    }
    Set<String> computed =
        Sets.union(MissingMarks.sources(table).keySet(), DatePart.sources(table).keySet());
    List<String> inputs =
        table.columns().stream()
            .map(Column::name)
            .filter(name -> !computed.contains(name))
            .toList();
    return new ModelClaims(
        schema.label().name(),
        classes,
        table.notation().header(),
        inputs,
        Stream.concat(inputs.stream(), table.ignored().stream()).toList(),
        origin,
        externalFiles);
  }
}
