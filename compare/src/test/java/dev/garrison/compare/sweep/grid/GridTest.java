package dev.garrison.compare.sweep.grid;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.MoreFiles;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.garrison.core.UserException;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GridTest {
  @TempDir private Path folder;

  private Grid grid(String json) throws IOException {
    return Grid.read(
        Files.writeString(folder.resolve("grid.json"), json),
        json.contains("benchmark_config"),
        false);
  }

  private List<String> commands(String json) throws IOException {
    return grid(json).cells().stream().map(cell -> cell.options().toString()).toList();
  }

  @Test
  void multipliesNestedArguments() throws IOException {
    assertEquals(
        List.of(
            "--experiment mnist,partition:iid",
            "--experiment mnist,partition:(dirichlet,alpha:1)",
            "--experiment mnist,partition:(dirichlet,alpha:0.5)"),
        commands(
            "{experiment: {name: mnist, partition: [iid, {name: dirichlet, alpha: [1, 0.5]}]}}"));
  }

  @Test
  void zipsAndExcludes() throws IOException {
    String json =
        "{zip: {'nb-workers': [5, 9], 'nb-decl-byz-workers': [1, 2]}, attack: [none, 'little,z:1'], exclude: {attack: little, 'nb-workers': 5}}";
    assertEquals(
        List.of(
            "--nb-workers 5 --nb-decl-byz-workers 1",
            "--nb-workers 9 --nb-decl-byz-workers 2",
            "--nb-workers 9 --nb-decl-byz-workers 2 --attack little,z:1 --nb-real-byz-workers 2"),
        commands(json));
    assertEquals(List.of("attack", "nb-decl-byz-workers"), grid(json).axes());
  }

  @Test
  void aListInAListIsAChain() throws IOException {
    assertEquals(
        List.of("", "--pre-aggregators arc", "--pre-aggregators clipping nnm"),
        commands("{'pre-aggregators': [[], arc, [clipping, nnm]], trace: false}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "[1] | expected a JSON object",
        "{a: | not JSON",
        "{exclude: {attack: nan}, exclude: {attack: inf}} | exclude: given twice (line 1, column 26)",
        "{cases: [{atack: nan}]} | --attack? (line 1, column 11)",
        "{label: a, attack: []} | leave it out (line 1, column 12)",
        "{benchmark_config: {f: 1}, model: 3} | expected an object (line 1, column 28)",
        "{benchmark_config: {f: 1, nb_training_seeds: 2000000000}} | 2,000,000,000 seeds",
        "{agregator: median} | did you mean --aggregator",
        "{attack: []} | empty list",
        "{zip: {a: [1], b: [1, 2]}} | one length",
        "{seeds: 0} | expected a count",
        "{attack: nan, exclude: {attack: inf}} | no cell has",
        "{attack: {z: 1}} | no name",
        "{benchmark_config: {}} | benchmark_config.f",
        "{benchmark_config: {f: 1}, attack: Mimik} | Mimic"
      })
  void namesAMistake(String json, String part) {
    String message = assertThrows(UserException.class, () -> commands(json)).getMessage();
    assertTrue(message.contains(part), message);
  }

  @Test
  void readsByzfl() throws IOException {
    Grid grid =
        grid(
"""
{benchmark_config: {f: [1, 3], tolerated_f: [2, 3], nb_training_seeds: 2, device: cuda,
  data_distribution: [{name: dirichlet_niid, distribution_parameter: [0.5, 9]}],},
 model: {learning_rate: [0.1, 0.2], milestones: [5, 7], learning_rate_decay: 0.5},
 aggregator: {name: GeometricMedian, parameters: {T: 4}}, attack: [{name: ALittleIsEnough, parameters: {}}],
 pre_aggregators: [{name: Clipping, parameters: {}}, {name: NNM}]}
""");
    assertEquals(6, grid.cells().size());
    assertEquals(List.of(0L, 1L), grid.seeds());
    assertTrue(grid.notes().contains("Ignored: benchmark_config.device."));
    assertEquals(
        "--aggregator rfa,start:zero,nu:0.1,iterations:4 --pre-aggregators clipping,threshold:2 nnm --attack little,sign:1,ddof:1,z:1.5"
            + " --experiment mnist,mean:0.1307,std:0.3081,eval-batch-size:128 --model cnn,init:pytorch --partition dirichlet,alpha:0.5 --batch-size 32"
            + " --attacker-data as-needed --max-step 1000 --evaluation-delta 50 --nb-decl-byz-workers 2 --nb-real-byz-workers 1 --nb-workers 11"
            + " --learning-rate milestones,steps:5-7,decay-rate:0.5,initial-rate:0.2 --optimizer sgdw,weight-decay:0.0001 --worker-momentum 0.9",
        grid.cells().get(0).with(grid.candidates().get(1)).options().toString());
  }

  @Test
  void saysHowByzflsMultiKrumDiffers() throws IOException {
    List<String> notes = grid("{benchmark_config: {f: 1}, aggregator: {name: MultiKrum}}").notes();
    assertTrue(
        notes.contains("MultiKrum averages n-f-2 proposals here, and n-f in ByzFL."),
        notes::toString);
  }

  @Test
  @Tag("gate")
  void everyPublishedGridConfiguresRuns() throws IOException {
    assertGridsConfigureRuns(Path.of("../examples/published"));
  }

  @Test
  @Tag("extras")
  void everyGridOfTheLatestReleaseConfiguresRuns() throws IOException {
    Release release = Release.latest();
    assertGridsConfigureRuns(release.home().resolve("examples/published"));
    assertGridsConfigureRuns(release.home().resolve("examples/sweeps"));
  }

  @ParameterizedTest
  @CsvSource({"recommendation.json, 2346", "recipes.json, 444", "falling-rate.json, 111"})
  @Tag("gate")
  void theRecommendationStudiesKeepTheirRuns(String name, int runs) {
    Grid grid = Grid.read(Path.of("../examples/recommendation", name), false, false);
    assertEquals(runs, grid.cells().size() * grid.seeds().size());
    grid.cells().forEach(cell -> assertDoesNotThrow(() -> RunConfig.of(cell.options())));
  }

  private static void assertGridsConfigureRuns(Path examples) throws IOException {
    List<Path> grids =
        MoreFiles.listFiles(examples).stream()
            .filter(file -> MoreFiles.getFileExtension(file).equals("json"))
            .toList();
    for (Path file : grids) {
      for (boolean quick : List.of(false, examples.endsWith("published"))) {
        Grid.read(file, false, quick)
            .cells()
            .forEach(
                cell -> assertDoesNotThrow(() -> RunConfig.of(cell.options()), file::toString));
      }
    }
  }

  @Test
  void aValueThatIsCommentedOutMakesNoRun() throws IOException {
    assertEquals(
        List.of("--learning-rate 0.1", "--learning-rate 0.3"),
        commands("{'learning-rate': [\n0.1,\n0.3,\n// 1.0\n]}"));
  }

  @Test
  void cellsAreCountedBeforeTheyAreMade() {
    JsonElement small =
        JsonParser.parseString(
            "{a: [1, [2, 3], null], zip: {b: [1, {c: [1, 2]}], d: [1, 2]}, cases: [{}, {e: [1, 2]}]}");
    assertEquals(Expansion.of("", small).size(), Expansion.count(small));
    String json =
        "{seed: L, lr: L, f: L, 'max-step': L}"
            .replace("L", IntStream.range(0, 1000).boxed().toList().toString());
    assertTrue(
        assertThrows(UserException.class, () -> grid(json))
            .getMessage()
            .contains("1,000,000,000,000 cells"));
  }

  @Test
  void oneWorkerIsToldApartFromAllOfThem() throws IOException {
    assertTrue(
        grid("{participation: [0.5, 1.0, 1]}")
            .notes()
            .get(0)
            .endsWith("1 is one worker and 1.0 is all"));
    assertEquals(1, grid("{tune: {participation: [0.5, 1]}}").notes().size());
    assertEquals(List.of(), grid("{participation: [0.5, 1.0]}").notes());
    assertEquals(
        List.of("--participation 1.0"),
        commands("{participation: [1.0, 1], exclude: {participation: 1}}"));
    List<Setting> one = grid("{participation: [1, 2]}").cells();
    assertThrows(UserException.class, () -> Where.filter(one, List.of("participation=1.0")));
  }
}
