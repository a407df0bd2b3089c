package dev.garrison.experiments.shards;

import com.google.common.collect.Streams;
import com.google.common.primitives.Ints;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.experiments.schema.Label;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Translates a manifest's entries to another schema, without reading a shard. */
record Reencoding(Schema from, Schema to, Path file) {

  /** Refuses a schema, from a file, under which the shards might have other rows. */
  Reencoding {
    check(
        file,
        from.label().getClass() == to.label().getClass()
            && from.label().name().equals(to.label().name()),
        "has another label");
    if (from.inputs() instanceof TableInputs own && to.inputs() instanceof TableInputs other) {
      check(
          file,
          own.missing() == other.missing()
              && own.notation().missingValues().equals(other.notation().missingValues()),
          "treats missing cells otherwise");
      check(
          file,
          own.missing() == TableInputs.Missing.DROP
              ? kinds(own).equals(kinds(other))
              : kinds(own).containsAll(kinds(other)),
          "has other columns");
    } else {
      check(file, from.inputs().equals(to.inputs()), "has other inputs");
    }
  }

  private static Set<List<Object>> kinds(TableInputs table) {
    return table.columns().stream()
        .map(column -> List.<Object>of(column.name(), column.getClass()))
        .collect(Collectors.toSet());
  }

  Shard apply(Shard shard) {
    return new Shard(
        shard.name(),
        shard.part(),
        shard.bytes(),
        shard.sha256(),
        shard.rows(),
        classes(shard),
        means(shard),
        shard.totals());
  }

  private List<Integer> classes(Shard shard) {
    if (!(from.label() instanceof Label.Classes own && to.label() instanceof Label.Classes other)
        || own.equals(other)) {
      return shard.classes();
    }
    int[] counts = new int[other.names().size()];
    for (int k = 0; k < own.names().size(); k++) {
      if (shard.classes().get(k) > 0) {
        // A record has its class's number, and a table's row its name
        int position =
            from.inputs() instanceof TableInputs ? other.names().indexOf(own.names().get(k)) : k;
        if (position < 0 || position >= counts.length) {
          throw new UserException(
              Escape.oneLine(
                  "shards: %s has the class %s, which %s lacks; remove those rows, or start a new run"
                      .formatted(shard.name(), Escape.excerpt(own.names().get(k)), file)));
        }
        counts[position] += shard.classes().get(k);
      }
    }
    return Ints.asList(counts);
  }

  /** They only serve warnings, so a mean that the manifest lacks is taken to be 0. */
  private List<Double> means(Shard shard) {
    Map<List<String>, Double> raw = new HashMap<>();
    Streams.forEachPair(
        MeanInput.of(from).stream(),
        shard.means().stream(),
        (input, mean) -> raw.put(input.key(), input.scaling().invert(mean)));
    return MeanInput.of(to).stream()
        .map(input ->
            raw.containsKey(input.key()) ? input.scaling().apply(raw.get(input.key())) : 0.0)
        .toList();
  }

  private static void check(Path file, boolean fits, String problem) {
    if (!fits) {
      throw new UserException(
          "shards: %s %s than the manifest; write the manifest again with schema:%1$s"
              .formatted(file, problem));
    }
  }
}
