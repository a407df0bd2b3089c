package dev.garrison.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import dev.garrison.compare.advise.Advise;
import dev.garrison.compare.redteam.RedTeam;
import dev.garrison.compare.redteam.RedTeamRequest;
import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.shards.ManifestMaker;
import dev.garrison.runner.Main;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.defence.DefenceSpec;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.recommendation.Recommendation;
import dev.garrison.runner.recommendation.task.ShardedTask;
import dev.garrison.runner.shortform.ShortForm;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.Outcome;
import dev.garrison.testing.QuickCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every way to start a run on a table leads to the same recommended defence. */
@Tag("gate")
class SameDefenceTest {
  private static final ImmutableSet<String> CHAIN =
      Flags.names(
          Flags.PRE_AGGREGATORS,
          Flags.AGGREGATOR,
          Flags.WORKER_MOMENTUM,
          Flags.CLASS_WEIGHTS,
          Flags.LOGIT_OFFSET);

  @TempDir private Path folder;
  private String shortForm;
  private String fullForm;

  @BeforeEach
  void writeTable() throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    StringBuilder text = new StringBuilder("a,b,kind\n");
    for (int row = 0; row < 600; row++) {
      text.append(
          "%s,%s,k%s\n"
              .formatted(
                  row % 2 + 1.3 * random.nextDouble(),
                  (row % 4 < 2 ? 0 : 1) + 1.3 * random.nextDouble(),
                  row % 4));
    }
    Path table = Files.writeString(folder.resolve("t.csv"), text);
    String task = " --model jvm-logistic --batch-size 8 --nb-workers 5 --f 1 --no-progress ";
    shortForm = table + " --label kind" + task;
    fullForm = "--dataset csv,file:" + table + ",label:kind" + task;
  }

  private static String[] words(String line) {
    return Iterables.toArray(Splitter.on(' ').omitEmptyStrings().split(line), String.class);
  }

  private static Outcome succeeded(Outcome outcome) {
    assertEquals(0, outcome.status(), outcome.out() + outcome.err());
    return outcome;
  }

  private static Outcome train(String line) {
    return succeeded(Outcome.of(() -> Main.run(new StopSignal(), words(line))));
  }

  private static OptionValues printed(Outcome outcome) {
    String line = outcome.out().lines().findFirst().orElseThrow();
    return Request.arguments(words(line.substring(line.indexOf("--"))));
  }

  /** Clipping belongs to the steps of SGD, and the short form has another optimizer. */
  private static OptionValues chain(OptionValues options) {
    String before = Flags.PRE_AGGREGATORS.name();
    List<String> stages =
        options.all(before).stream().filter(stage -> !stage.startsWith("clipping,")).toList();
    OptionValues unclipped =
        stages.isEmpty() ? options.without(Set.of(before)) : options.with(before, stages);
    return unclipped.without(Sets.difference(unclipped.given(), CHAIN));
  }

  @ParameterizedTest
  @QuickCases({1, 2, 5})
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --partition dirichlet,alpha:3 | soft winsorize caf | 0
          --codec top-k,ratio:0.5 | caf | 1
          --codec sign | majority-vote | 1
          --codec rand-k,ratio:0.5 | winsorize caf | 0
          --weights examples | trimmed-mean | 0
          --weights examples --codec bfloat16 | trimmed-mean | 0
          --optimizer momentum | winsorize caf | 1
          --local-steps 3 | anchored,clamp:false,tempered:true | 0
          --local-steps 3 --codec rand-k,ratio:0.5 | anchored,clamp:false,tempered:true | 0
          --privacy rate:0.2,noise:1 --partition dirichlet,alpha:3 | anchored | 0
          --privacy rate:0.2,noise:1 --partition iid --codec sign | majority-vote | 1
          """)
  void bothFormsOfTrainingAndTheRedTeamAgree(String options, String name, int warnings) {
    String rest = options + " --max-step 5 --checkpoint-dir -";
    Recommendation expected;
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      expected = Recommendation.of(registry, Request.arguments(words(fullForm + rest)));
    }
    assertEquals(
        name, new DefenceSpec(expected.chosen()).toString().replaceFirst("clipping,\\S+ ", ""));
    assertEquals(warnings, expected.warnings().size());

    Outcome brief = train(shortForm + rest);
    Outcome redTeam =
        Outcome.of(() -> RedTeamRequest.parse(words(shortForm + rest)).isPresent() ? 0 : 1);
    for (Outcome outcome : List.of(train(fullForm + rest), brief, succeeded(redTeam))) {
      assertEquals(chain(expected.chosen()), chain(printed(outcome)));
      expected.warnings().forEach(line -> assertTrue(outcome.err().contains(line), outcome.err()));
    }
    assertEquals(printed(brief), printed(redTeam));
    assertEquals(brief.result("loss"), train(printed(brief).toString()).result("loss"));
  }

  @Test
  void sparkGetsTheRuleAndTheScheduleOfTheShortForm() throws IOException {
    Path table = folder.resolve("t.csv");
    Path shards = Files.createDirectory(folder.resolve("shards"));
    List<String> lines = Files.readAllLines(table);
    List<List<String>> parts = Lists.partition(lines.subList(1, lines.size()), 120);
    for (int k = 0; k < parts.size(); k++) {
      Files.write(shards.resolve(k + ".csv"), Iterables.concat(lines.subList(0, 1), parts.get(k)));
    }
    Path manifest =
        Files.writeString(
            folder.resolve("manifest.json"),
            ManifestMaker.of(PluginSpec.parse("csv,label:kind,file:" + shards)).toJson());
    PluginSpec data = PluginSpec.parse("shards,file:%s,test-file:%s".formatted(manifest, table));
    String given = "--model jvm-logistic --nb-workers 5 --f 1 --max-step 5 --checkpoint-dir -";

    OptionValues spark;
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      OptionValues task =
          new ShardedTask(Request.arguments(words(given)), true).complete(registry, data);
      spark = task.with(Recommendation.of(registry, task).chosen());
    }

    // Shards are their workers' own data, so they count as an uneven partition.
    OptionValues brief =
        printed(train(table + " --label kind --partition dirichlet,alpha:3 " + given));
    assertEquals(chain(brief), chain(spark));
    assertEquals(brief.all("learning-rate"), spark.all("learning-rate"));
  }

  @Test
  void aShortFormOfGivenLengthEndsAtRateZeroAndCanBeExtended() {
    String command = shortForm + "--max-step 5 --checkpoint-dir " + folder.resolve("run");
    assertEquals(
        List.of("polynomial,initial-rate:0.1,end-rate:0,decay-step:5"),
        printed(train(command)).all("learning-rate"));
    assertEquals(
        List.of("warm-restarts,initial-rate:0.1,steps:5-10"),
        printed(train(command)).all("learning-rate"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --seed 1 | exponential,initial-rate:0.1,decay-rate:0.5,decay-step:200
          --lr 0.5 | 0.5
          --max-step 2000 | polynomial,initial-rate:0.1,end-rate:0,decay-step:2000,power:7
          --max-step 9 --lr 0.5 | polynomial,initial-rate:0.5,end-rate:0,decay-step:9
          --max-step 9 --lr fixed,initial-rate:0.5 | fixed,initial-rate:0.5
          --max-step 9 --aggregator median | exponential,initial-rate:0.1,decay-rate:0.5,decay-step:200
          """)
  void onlyAGivenLengthWithoutARuleOrScheduleChangesTheTasksRate(String options, String rate) {
    OptionValues full =
        Request.arguments(
            ShortForm.parse(words(shortForm + options))
                .orElseThrow()
                .expand()
                .toArray(String[]::new));
    assertEquals(List.of(rate), full.all("learning-rate"));
    assertEquals(List.of("0.9"), full.all("worker-momentum"));
  }

  @Test
  void theShortFormStillRunsWithRedundantBatches() {
    Outcome outcome =
        train(
            shortForm.replace("workers 5", "workers 9")
                + "--assignment groups,size:3 --pre-aggregators vote --max-step 2 --checkpoint-dir -");
    assertEquals("--pre-aggregators vote --aggregator caf", chain(printed(outcome)).toString());
  }

  @ParameterizedTest
  @CsvSource({"--seed 1, ''", "--assignment groups, --pre-aggregators winsorize --aggregator caf"})
  void aSubmittedRunLeavesTheDefenceToItsNodeUnlessThatWouldRefuse(String options, String named) {
    List<String> full =
        ShortForm.parse(words(shortForm + "--client 127.0.0.1:1 " + options))
            .orElseThrow()
            .expand();
    assertEquals(named, chain(Request.arguments(full.toArray(String[]::new))).toString());
  }

  @Test
  void theRedTeamAttacksAFile() {
    String line =
        shortForm
            + "--max-step 20 --attacks none,drift --seed 3 --processes 1 --report-dir "
            + folder.resolve("report");
    Outcome outcome = succeeded(Outcome.of(() -> RedTeam.run(new StopSignal(), words(line))));
    assertTrue(outcome.lastLine().contains("worst-seed=3 runs=2/2"), outcome.out());
  }

  @Test
  void adviceOnAFileGivesACommandThatTrains() {
    String line = shortForm + "--max-step 20 --defences median --seeds 1 --processes 1 --budget 1h";
    Outcome advice = succeeded(Outcome.of(() -> Advise.run(new StopSignal(), words(line))));
    assertTrue(advice.out().contains("hold only for runs of 20 steps"), advice.out());
    Outcome trained = train(advice.lastLine().replace("garrison train", "--checkpoint-dir -"));
    // A constant answer scores 0.25
    assertTrue(trained.result("top1-X-acc") > 0.5, trained.out());
  }
}
