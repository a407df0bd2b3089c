package dev.garrison.experiments.shards;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Shards get the findings of a table in memory. */
class ShardFindingsTest {
  @TempDir Path folder;
  @TempDir Path cache;
  private final Random random = new Random(1);

  private Manifest manifest(IntFunction<String> lastLines, boolean totals) throws IOException {
    for (int shard = 0; shard < 5; shard++) {
      StringBuilder text = new StringBuilder("region,area,revenue\n");
      int sum = 0;
      for (int row = 0; row < 40; row++) {
        int revenue = 100 + random.nextInt(900);
        sum += revenue;
        text.append(
            "%s,%d,%d\n"
                .formatted(row % 2 == 0 ? "north" : "south", 10 + random.nextInt(90), revenue));
      }
      text.append(totals ? "Total,," + sum + "\n" : "").append(lastLines.apply(shard));
      Files.writeString(folder.resolve(shard + ".csv"), text);
    }
    return ManifestMaker.of(
        PluginSpec.parse("csv,label:revenue,file:" + folder), OptionalInt.of(1));
  }

  @Test
  void totalsAreSkippedWhenShardsAreListedAndDecoded() throws IOException {
    Manifest manifest =
        Manifest.read(Files.writeString(cache.resolve("m.json"), manifest(_ -> "", true).toJson()));

    assertEquals(List.of(40, 40, 40, 40, 40), manifest.shards().stream().map(Shard::rows).toList());
    assertEquals(
        40,
        new ShardStore(manifest, Optional.empty(), cache)
            .open(manifest.shards().getFirst(), true)
            .rows()
            .size());
  }

  @Test
  void anOutvotedPlaceholderHidesNoOther() throws IOException {
    Manifest manifest =
        manifest(shard -> "north,-999,500\n" + (shard == 0 ? "south,-99999,400\n" : ""), false);

    assertEquals(
        List.of(-999.0),
        SchemaAnnotations.parse(manifest.schemaJson(), "schema")
            .treatment()
            .placeholdersOf("area"));
  }
}
