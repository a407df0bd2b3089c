package dev.garrison.experiments.shards;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;
import dev.garrison.core.text.UserJson;
import dev.garrison.data.parquet.PartNames;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A manifest's entry for one file.
 *
 * @param name its path below its part's folder
 * @param part the position of that folder in the manifest
 * @param classes the number of examples of each; empty for a regression
 * @param means of a table's first inputs, and then of its target; empty for images
 * @param totals the lines that are skipped, if there are any
 */
record Shard(
    String name,
    int part,
    long bytes,
    String sha256,
    int rows,
    List<Integer> classes,
    List<Double> means,
    Optional<List<Long>> totals) {
  static Shard read(UserJson json, int parts, int classes) {
    json.allowOnly("name", "part", "bytes", "sha256", "rows", "classes", "means", "totals");
    Shard shard =
        new Shard(
            json.get("name").text(),
            json.get("part").integer(),
            (long) json.get("bytes").real(),
            json.get("sha256").text(),
            json.get("rows").integer(),
            json.get("classes").items().stream().map(UserJson::integer).toList(),
            json.get("means").items().stream().map(UserJson::real).toList(),
            json.find("totals")
                .map(lines -> lines.items().stream().map(line -> (long) line.integer()).toList()));
    if (shard.name.contains("\0")
        || Splitter.on('/').splitToStream(shard.name).anyMatch(Set.of("", ".", "..")::contains)) {
      throw json.get("name").expected("a path below the shards' folder");
    } else if (shard.part < 0 || shard.part >= parts) {
      throw json.get("part").expected("a position among the folders");
    } else if (!shard.sha256.matches("[0-9a-f]{64}")) {
      throw json.get("sha256").expected("64 hexadecimal digits");
    } else if (shard.rows < 1) {
      throw json.get("rows").expected("a count from 1 on");
    } else if (shard.classes.size() != classes
        || shard.classes.stream().anyMatch(count -> count < 0)
        || (classes > 0 && shard.classes.stream().mapToLong(count -> count).sum() != shard.rows)) {
      throw json.get("classes").expected("a count for each class, which add up to the rows");
    }
    return shard;
  }

  /** Equal for shards with the same rows, since a partition's cells are in the folders' names. */
  String contents() {
    return sha256 + PartNames.partition(Path.of(name)) + totals.map(Object::toString).orElse("");
  }

  /** The k-th mean, within the range of floats; 0 if the entry lacks it. */
  double mean(int k) {
    return k < means.size()
        ? Doubles.constrainToRange(means.get(k), -Float.MAX_VALUE, Float.MAX_VALUE)
        : 0;
  }

  Shard inPart(int other) {
    return new Shard(name, other, bytes, sha256, rows, classes, means, totals);
  }
}
