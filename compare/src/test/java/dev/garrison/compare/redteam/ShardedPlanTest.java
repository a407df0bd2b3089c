package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ShardedPlanTest {
  @Test
  void attacksThatNeedRowsAtTheServerAreLeftOut(@TempDir Path folder) throws IOException {
    Path rows = Files.writeString(folder.resolve("0.csv"), "x,y\n1,a\n9,b\n");
    Path manifest =
        Files.writeString(
            folder.resolve("m.json"),
            ManifestMaker.of(PluginSpec.parse("csv,label:y,file:" + folder)).toJson());
    String team =
        "--attacks standard,backdoor,columns:(x=5),target:a --dataset shards,file:%s,test-file:%s --aggregator median --nb-workers 3 --f 1 --max-step 1"
            .formatted(manifest, rows);

    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      List<String> notes =
          Plan.of(
                  RedTeamRequest.parse(team.split(" ", -1)).orElseThrow(),
                  registry,
                  OptionalDouble.empty())
              .targets()
              .notes();
      assertEquals(4, notes.size(), notes.toString());
      notes.forEach(note ->
          assertTrue(
              note.matches(
                  "did not apply: (hidden-|absent-class|chosen triggers).*reads no shard.*"),
              note));
    }
  }
}
