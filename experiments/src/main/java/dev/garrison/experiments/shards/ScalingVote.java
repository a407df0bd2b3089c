package dev.garrison.experiments.shards;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import com.google.common.math.Stats;
import dev.garrison.data.tables.inference.ColumnSummary;
import dev.garrison.data.tables.inference.ShardColumnMerge;
import dev.garrison.data.votes.Vote;
import dev.garrison.experiments.schema.Column;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Compares the moments of the shards' numbers with each other, and with a schema. One thread.
 *
 * <p>The voted mean is the median of the files' means. A file's spread is its root mean square
 * distance from that mean, and the voted deviation is the (f+1)-th largest spread. A folder is
 * scaled by a random sample of its rows instead, if that sample's mean is within one voted
 * deviation, and its deviation is 1/3 to 1.5 times the voted one. A file is far off if its spread
 * is 4 times the voted deviation, or 10 times the median spread or a given schema's deviation.
 */
final class ScalingVote {
  private final Vote vote;
  private final int f;
  private final boolean imposed;
  private final Map<Path, List<Stats>> moments = new LinkedHashMap<>();

  /** A schema that is imposed never changes. */
  ScalingVote(Vote vote, int f, boolean imposed) {
    this.vote = vote;
    this.f = f;
    this.imposed = imposed;
  }

  /** Takes the moments of a file's raw values, with the label last. */
  void add(Path file, List<Stats> byColumn) {
    moments.put(file, byColumn);
  }

  /** The schema, with the voted scalings in place of those that a few files have distorted. */
  Schema decide(Schema schema) {
    if (!(schema.inputs() instanceof TableInputs table)) {
      return schema;
    }
    ImmutableList.Builder<Column> columns = ImmutableList.builder();
    int k = 0;
    for (Column column : table.columns()) {
      columns.add(column instanceof Column.Numeric numeric ? decide(numeric, k) : column);
      k++;
    }
    Label label = schema.label();
    if (label instanceof Label.Value value) {
      Column.Numeric pooled =
          new Column.Numeric(value.name(), false, value.scaling(), value.scaling().mean());
      label = new Label.Value(value.name(), decide(pooled, k).scaling());
    }
    return new Schema(
        new TableInputs(columns.build(), table.ignored(), table.missing(), table.notation()),
        label);
  }

  private Column.Numeric decide(Column.Numeric column, int position) {
    Map<Path, ColumnSummary> reports =
        Maps.transformValues(moments, all -> ColumnSummary.of(column.name(), all.get(position)));
    ShardColumnMerge merge = new ShardColumnMerge(List.copyOf(reports.values()), f);
    reports.forEach((file, own) ->
        merge
            .misfit(own, column)
            .filter(how -> imposed)
            .or(() -> merge.difference(own, false))
            .ifPresent(how -> vote.disagrees(file, column.name(), how)));
    return imposed ? column : merge.confirm(column);
  }
}
