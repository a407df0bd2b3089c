package dev.garrison.tools.upgrade;

import static dev.garrison.tools.upgrade.StoredFolder.run;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import dev.garrison.core.Arg;
import dev.garrison.core.ArgGroup;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Model;
import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.RunChange;
import dev.garrison.runner.Main;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.Outcome;
import dev.garrison.tools.data.Data;
import dev.garrison.tools.replay.Replay;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Parameter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user's plugins gain arguments: one named by an option, one in a list, one nested twice. */
class AddedArgumentTest {
  private static final ImmutableMap<String, String> PLUGINS =
      ImmutableMap.of(
          "Fill",
          """
          dev.garrison.attacks.ColludingAttack {
            public void forge(dev.garrison.attacks.AdversaryView view, float[][] rows) {
              java.util.Arrays.fill(rows[0], 0, size, 1f);
            }
          """,
          "Same",
          """
          PreAggregator {
            public Proposals apply(Proposals rows) {
              if (size != 2) throw new IllegalStateException("size " + size);
              return rows;
            }
          """,
          "Few",
          """
          Partition {
            public int[][] assign(Dataset data, int workers, Seed seed) {
              int[][] shares = new int[workers][];
              java.util.Arrays.setAll(shares, w -> new int[] {w * size, w * size + 1});
              return shares;
            }
          """);

  @TempDir private Path folder;

  private void compile(String parameters, String size) throws IOException {
    List<String> words = new ArrayList<>(List.of("-proc:none", "-d", folder + "/classes"));
    for (String name : PLUGINS.keySet()) {
      String source =
          """
          package mine;
          import dev.garrison.aggregators.*;
          import dev.garrison.core.*;
          import dev.garrison.experiments.*;
          @Plugin(name = "%s", summary = "") public final class %s implements %s
            private final int size;
            public %s(%s) { this.size = %s; }
          }
          """
              .formatted(Ascii.toLowerCase(name), name, PLUGINS.get(name), name, parameters, size);
      words.add(Files.writeString(folder.resolve(name + ".java"), source).toString());
    }
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler().run(null, null, null, words.toArray(String[]::new)));
  }

  private Outcome train(int status, String name, String more) {
    String command =
        "--experiment blobs --batch-size 2 --partition holdout,of:few --aggregator average --nb-workers 3 --nb-real-byz-workers 1 --attack fill --learning-rate 0.1 ";
    return run(
        status,
        Main.class,
        Stream.concat(
                Splitter.on(' ').splitToStream(command + more),
                Stream.of(
                    "--plugins", folder + "/classes", "--checkpoint-dir", folder + "/" + name))
            .toArray());
  }

  private List<String> checksums(String name) throws IOException {
    List<String> sums = new ArrayList<>();
    MetricsFile.read(folder.resolve(name).resolve("metrics.csv"), row -> sums.add(row.checksum()));
    return sums;
  }

  @Test
  @Tag("gate")
  void anOlderRunKeepsItsBitsAndANewOneTakesTheDefaults() throws IOException {
    String listed = "--pre-aggregators same same --max-step ";
    compile("", "2");
    assertTrue(train(0, "whole", listed + 3).err().contains("so the rest is zero"));
    train(0, "parts", listed + 1);
    compile(
        """
        @Arg(name = "size", value = "5", earlier = "2", help = "") int size,
        @Arg(name = "more", value = "0", help = "") int more,
        @Arg(name = "other", help = "") java.util.OptionalInt other
        """,
        "other.orElse(size + more)");

    assertTrue(
        train(2, "parts", listed + "1 --attack-args more:1")
            .err()
            .contains("more:0 in the checkpoint of step 1, more:1 now"));
    train(0, "parts", listed + 1);
    train(0, "parts", listed + 1);
    assertEquals(checksums("whole"), checksums("parts"));
    assertEquals(List.of(), SavedRun.read(folder.resolve("parts")).get(RunChange::all));

    run(
        0,
        Main.class,
        "--from",
        folder.resolve("whole"),
        "--checkpoint-dir",
        folder.resolve("repeated"));
    assertEquals(checksums("whole"), checksums("repeated"));
    run(
        0,
        Replay.class,
        folder.resolve("whole"),
        "--verify",
        "..",
        "--plugins",
        folder.resolve("classes"));

    train(0, "new", "--max-step 1");
    assertNotEquals(checksums("whole").get(0), checksums("new").get(0));
    assertFalse(train(0, "new", "--max-step 1").err().contains("size:2"));
  }

  @Test
  @Tag("gate")
  void theServersTestDataInheritAnEarlierValue() throws IOException {
    String table = "csv,file:" + Files.writeString(folder.resolve("t.csv"), "x,y\n1,a\n2,b\n4,a\n");
    Path schema = folder.resolve("schema.json");
    run(0, Data.class, table + ",label:y", "--write-schema", schema);
    String command =
        "--aggregator average --nb-workers 1 --max-step 1 --checkpoint-dir %s --schema %s --site-data %s --test-data %s"
            .formatted(folder.resolve("run"), schema, table, table);
    run(0, Main.class, Splitter.on(' ').splitToList(command + ",isolated:true").toArray());
    Path stored = folder.resolve("run/run.json");
    Files.writeString(stored, Files.readString(stored).replace(",isolated:true", ""));
    Files.delete(folder.resolve("run/digests.json"));

    run(0, Main.class, Splitter.on(' ').splitToList(command).toArray());
    assertEquals(2, checksums("run").size());
  }

  /** A run does not record its experiment's default model, so no earlier value would reach it. */
  @Test
  void bundledModelsGainOnlyArgumentsWhoseDefaultsKeepTheirBehaviour() {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      registry.list(Model.KIND).forEach(model -> assertNoEarlierValue(model.type()));
    }
  }

  private static void assertNoEarlierValue(Class<?> type) {
    for (Constructor<?> constructor : type.getConstructors()) {
      for (Parameter parameter : constructor.getParameters()) {
        if (parameter.isAnnotationPresent(ArgGroup.class)) {
          assertNoEarlierValue(parameter.getType());
        } else if (parameter.isAnnotationPresent(Arg.class)) {
          assertEquals(Arg.NONE, parameter.getAnnotation(Arg.class).earlier(), type.getName());
        }
      }
    }
  }
}
