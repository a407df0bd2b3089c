package dev.garrison.runner.recommendation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.bundled.Csv;
import dev.garrison.experiments.models.HeResnet;
import dev.garrison.experiments.models.Logistic;
import dev.garrison.experiments.partitions.BySource;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.optimizers.Adam;
import dev.garrison.runner.optimizers.Sgd;
import dev.garrison.runner.optimizers.Sgdw;
import dev.garrison.runner.schedules.Polynomial;
import dev.garrison.runner.shortform.ShortForm;
import dev.garrison.runner.training.Kinds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A decision follows a plugin's class, whether a name, an alias or the class name gives it. */
class PluginSpellingTest {
  @TempDir Path folder;

  @Test
  void aSpecNamesAClassInEverySpelling() {
    for (String name : List.of("logistic", "logistics", Logistic.class.getName())) {
      assertTrue(PluginSpec.of(name).isOneOf(HeResnet.class, Logistic.class), name);
      assertFalse(PluginSpec.of(name).isOneOf(HeResnet.class), name);
    }
    assertTrue(PluginSpec.of("resnet34").isOneOf(HeResnet.class));
  }

  @Test
  @Tag("gate")
  void aNameThatAUsersPluginHasTakenIsNotTheBundledClass() throws IOException {
    String source =
        """
        @dev.garrison.core.Plugin(name = "by-source", summary = "a user's own")
        public final class Own implements dev.garrison.experiments.Partition {
          public int[][] assign(
              dev.garrison.experiments.Dataset data, int workers, dev.garrison.core.Seed seed) {
            return new int[workers][0];
          }
        }
        """;
    Path file = Files.writeString(folder.resolve("Own.java"), source);
    assertEquals(
        0,
        ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", file.toString()));

    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of(folder))) {
      assertFalse(registry.isOneOf(PluginSpec.of("by-source"), BySource.class));
      assertTrue(registry.isOneOf(PluginSpec.of(BySource.class.getName()), BySource.class));
    }
  }

  @ParameterizedTest
  @Tag("gate")
  @ValueSource(classes = {Sgd.class, Sgdw.class})
  void theRecommendationIsTheSameForAnOptimizersClass(Class<?> type) {
    String command =
        "--experiment blobs --nb-workers 5 --f 1 --max-step 20 --checkpoint-dir - --optimizer ";
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      assertEquals(
          Recommendation.of(registry, Request.arguments(words(command + nameOf(type)))).lines(),
          Recommendation.of(registry, Request.arguments(words(command + type.getName()))).lines());
    }
  }

  @Test
  @Tag("gate")
  void theShortFormChoosesTheSameForAnOptimizersClassAndAModelsAlias() throws IOException {
    String rows =
        IntStream.range(0, 80)
            .mapToObj(k -> k * 7 % 31 + "," + (k * 7 % 31 > 15 ? "yes" : "no") + "\n")
            .collect(Collectors.joining());
    Path table = Files.writeString(folder.resolve("t.csv"), "x,y\n" + rows);
    String command = table + " --label y --aggregator median --checkpoint-dir - ";

    assertEquals(
        expand(command + "--model logistic --optimizer adam"),
        expand(command + "--model logistic --optimizer " + Adam.class.getName())
            .replace(Adam.class.getName(), "adam"));
    assertEquals(
        expand(command + "--model logistic"),
        expand(command + "--model logistics").replace("logistics", "logistic"));
  }

  @Test
  void aTablesSourcesStayTogetherUnderTheReadersClassName() {
    String options = "--experiment " + Csv.class.getName() + ",file:t.csv,source:shop";

    assertEquals(
        BySource.NAME,
        RunConfig.experiment(Request.arguments(words(options))).args().get("partition"));
  }

  @Test
  void checkedPackingIsFoundByItsClassAndOnlyInItsOwnArguments() {
    String checked = BySource.class.getName() + ",checked=true";

    assertTrue(BySource.isChecked("validation-split,of:(" + checked + "),share:0.1"));
    assertFalse(BySource.isChecked("own,checked:true,of:(by-source,checked:false)"));
    assertTrue(BySource.isChecked("own,checked:false,of:by-source"));
  }

  @Test
  void aFallingRateIsRecognizedByItsClass() {
    String arguments = ",initial-rate:2,end-rate:0,decay-step:50";

    assertEquals(
        FallingRate.of(PluginSpec.parse("polynomial" + arguments)).orElseThrow(),
        FallingRate.of(PluginSpec.parse(Polynomial.class.getName() + arguments)).orElseThrow());
  }

  private static String nameOf(Class<?> type) {
    return type.getAnnotation(Plugin.class).name();
  }

  private static String expand(String command) {
    return String.join(" ", ShortForm.parse(words(command)).orElseThrow().expand());
  }

  private static String[] words(String command) {
    return command.split(" ", -1);
  }
}
