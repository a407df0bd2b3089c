package dev.garrison.runner.outcome;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.experiments.Evaluation;
import dev.garrison.experiments.Parameters;
import dev.garrison.results.records.EvaluationFile;
import dev.garrison.results.scores.ClassScores;
import dev.garrison.results.scores.Scorecard;
import dev.garrison.results.scores.Scores;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.runner.scenarios.RunFiles;
import dev.garrison.runner.scenarios.Runs;
import dev.garrison.runner.stored.Identity;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.ObservedRun;
import dev.garrison.runner.training.ProgressView;
import dev.garrison.runner.training.RunObserver;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.TrainedRun;
import dev.garrison.runner.training.Training;
import dev.garrison.runner.transport.InProcess;
import dev.garrison.runner.transport.Transport;
import dev.garrison.runner.transport.TransportRun;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A run's outcome in memory, in its folder, on the console and on its page. */
@Timeout(600)
public class RunOutcomeTest {
  private static final String TINY =
      "--experiment logreg --no-progress --summary-dir - --evaluation-delta 100 --nb-workers 5 --f 1 --lr 0.5 --aggregator ";
  private static final String NAN = " --nb-real-byz-workers 1 --attack nan";
  private static final String REMARKING = " --transport " + Remarking.class.getName();

  @TempDir private Path dir;

  /** Warns in a run's first command, and adds a line that reads like a failure. */
  @Plugin(name = "remarking", summary = "adds to the outcome")
  public static final class Remarking implements Transport {
    private final InProcess workers;
    private RunNotes notes;
    private long first;

    public Remarking(RunConfig config) {
      workers = new InProcess(config);
    }

    @Override
    public WorkerPool open(TransportRun run) {
      return workers.open(run);
    }

    @Override
    public void reportTo(RunNotes sink) {
      notes = sink;
    }

    @Override
    public void begin(long step) {
      first = step;
      notes.put("degraded (skipped)", "only <words>");
    }

    @Override
    public void recordIn(Path folder) {
      if (first == 0) {
        notes.warn("a link was slow");
      }
    }
  }

  private static RunConfig config(String options, Object folder) {
    return ((Request.Run)
            Request.parse(RunFiles.words(TINY + options, "--checkpoint-dir=" + folder)).action())
        .config();
  }

  private RunOutcome fit(String options) {
    try (TrainedRun run = Training.fit(config(options, dir))) {
      return run.outcome();
    }
  }

  /** Checks that the file is strict JSON, and says what a reader of the folder gets. */
  private RunOutcome stored() throws IOException {
    JsonObject file =
        new GsonBuilder()
            .setStrictness(Strictness.STRICT)
            .create()
            .fromJson(Files.readString(dir.resolve(RunOutcome.FILE)), JsonObject.class);
    assertEquals(SavedRun.read(dir).json().get("ended"), file.remove("ended"));
    RunOutcome read = RunOutcome.read(dir);
    assertEquals(List.of(), read.problems());
    assertEquals(file, JsonParser.parseString(read.toJson()));
    return read;
  }

  @Test
  void aFreshAStoredAndARepeatedRunHaveTheSameOutcome() throws IOException {
    String options =
        "median --until-step 40 --keep-best --validation-share 0.2 --byzantine-ids 3" + NAN;
    RunOutcome fresh = fit(options);
    assertEquals(40, fresh.step());
    assertEquals(RunOutcome.Verdict.PASSED, fresh.verdict());
    assertEquals(
        Iterables.getLast(EvaluationFile.read(dir.resolve("eval"))).metrics(), fresh.scores());
    assertEquals(fresh.scores().get("baseline-accuracy"), fresh.baselines().get("top1-X-acc"));
    assertEquals(fresh.scores().get("best-step").longValue(), fresh.keptStep().orElseThrow());
    assertEquals("[3: defective]", fresh.suspects().toString());
    assertTrue(fresh.workers().get(0).influence().orElseThrow() > 0);
    assertEquals(fresh.toJson(), stored().toJson());
    assertEquals(fresh.toJson(), fit(options).toJson());

    Files.writeString(dir.resolve(RunOutcome.FILE), "{}");
    RunOutcome recovered = RunOutcome.read(dir);
    assertEquals(fresh.toJson(), recovered.toJson());
    assertTrue(
        Iterables.getOnlyElement(recovered.problems()).startsWith("outcome.json: is damaged"));
  }

  @Test
  void aSummaryThatReadsLikeAFailureChangesNoStatus() {
    Outcome printed =
        Runs.run(RunFiles.words(TINY + "median --max-step 2 --checkpoint-dir -" + REMARKING));
    assertEquals(0, printed.status(), printed.err());
    assertTrue(printed.out().contains("\ndegraded (skipped): only <words>\n"), printed.out());
    assertFalse(printed.out().contains("degraded="), printed.out());
  }

  @Test
  void rewordingTheSummaryOfAFailureChangesNoStatus() {
    RunConfig config = config("krum --max-step 2 --nb-real-byz-workers 1 --attack silent", "-");
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training = Training.prepare(registry, config, new StopSignal(), 0)) {
      RunResult result = training.run();
      assertEquals(Optional.of("skipped"), result.degraded());
      assertEquals(result.report(training.scores(result)), training.report(result));
      RunResult reworded =
          new RunResult(
              2,
              result.evaluation(),
              result.bestAccuracy(),
              false,
              1,
              2,
              result.dir(),
              "degraded (alone): only a note\n",
              result.workers(),
              Optional.empty());
      assertEquals(Optional.empty(), reworded.degraded());
      assertEquals(
          3,
          assertThrows(DivergedException.class, () -> training.requireProgress(reworded)).status());
      assertTrue(training.report(reworded).endsWith(" degraded=skipped\n"));
    }
  }

  @Test
  @Tag("gate")
  void warningsOutlastAResumeAndReachThePageWithTheNotes() throws IOException {
    fit("median --until-step 2" + REMARKING);
    fit("median --until-step 4" + REMARKING);
    assertTrue(stored().warnings().contains("a link was slow"));
    String page = Files.readString(dir.resolve(RunPage.FILE));
    assertTrue(page.contains("A link was slow.") && page.contains("only &lt;words&gt;"));
    assertEquals(stored().toJson(), fit("median --until-step 4" + REMARKING).toJson());

    fit("median --until-step 1 --overwrite");
    assertEquals(1, stored().step());
    assertFalse(stored().warnings().contains("a link was slow"));
    assertEquals(Map.of(), stored().notes());
  }

  @Test
  @Tag("gate")
  void aDivergenceReplacesTheOutcomeAndHasNoScores() throws IOException {
    fit("average --until-step 2");
    assertThrows(
        DivergedException.class, () -> fit("average --until-step 4 --resume-with-changes" + NAN));
    assertEquals(Optional.of("diverged"), stored().degraded());
    assertEquals(Map.of(), stored().scores());
    assertEquals(RunOutcome.Verdict.UNKNOWN, stored().verdict());

    // As earlier releases left it
    JsonObject run = SavedRun.read(dir).json();
    run.remove("degraded");
    Files.writeString(dir.resolve(SavedRun.FILE), run.toString());
    Files.delete(dir.resolve(RunOutcome.FILE));
    assertEquals(Optional.of("diverged"), RunOutcome.read(dir).degraded());
  }

  @Test
  @Tag("gate")
  void aRunThatResumesHasNoFileForAKillToLeaveAndIgnoresOneOfAnEarlierEnd() throws IOException {
    Path file = dir.resolve(RunOutcome.FILE);
    fit("median --until-step 2");
    JsonObject earlier = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    List<RunOutcome> live = new CopyOnWriteArrayList<>();
    RunObserver observer =
        new RunObserver() {
          @Override
          public void begin(ObservedRun run) {}

          @Override
          public ProgressView progress(long first, long last) {
            return ProgressView.none();
          }

          @Override
          public boolean maySave(long step) {
            return true;
          }

          @Override
          public void evaluated(long step, Parameters model, Evaluation result) {
            assertFalse(Files.exists(file));
            live.add(assertDoesNotThrow(() -> RunOutcome.read(dir)));
          }
        };
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of());
        Training training =
            Training.observed(
                registry, config("median --until-step 4", dir), new StopSignal(), observer)) {
      training.run();
    }
    assertFalse(Iterables.getLast(live).hasEnded());
    assertEquals(stored().scores(), Iterables.getLast(live).scores());

    String current = stored().toJson();
    earlier.addProperty("ended", "2020-01-01T00:00:00Z");
    Files.writeString(file, earlier.toString());
    assertEquals(current, RunOutcome.read(dir).toJson());
  }

  @Test
  @Tag("gate")
  void aPrivateRunHasTheEpsilonOfItsResultLine() throws IOException {
    Outcome printed =
        Runs.run(
            RunFiles.words(
                TINY + "median --max-step 2 --privacy rate:0.1,noise:2,clip:1 --batch-size 20",
                "--checkpoint-dir=" + dir));
    assertEquals(0, printed.status(), printed.err());
    assertEquals(printed.result("epsilon"), stored().epsilon().orElseThrow());
    assertTrue(stored().toJson().contains("\"simulated\": true"));
  }

  @Test
  void aDivergedModelHasNeitherBaselinesNorReasonsEvenIfItWasScored() throws IOException {
    Scores scores =
        Scores.of(
            new ClassScores(
                1,
                List.of(
                    new ClassScores.Score("a", 30, 40, 30), new ClassScores.Score("b", 10, 0, 0))));
    OutcomeBuilder facts = new OutcomeBuilder(Identity.NONE, Optional.empty(), 1, 0);
    facts.scorecard(Scorecard.of(1, Optional.of(scores), Optional.empty()));
    facts.scores(1, scores.named());
    assertEquals(RunOutcome.Verdict.USELESS, facts.build().verdict());
    assertEquals(0.75, facts.build().baselines().get("precision-a"));
    assertEquals(0.0, facts.build().baselines().get("recall-b"));

    facts.degraded(new Degradation(Degradation.Kind.DIVERGED, "the loss is NaN"));
    assertEquals(Map.of(), facts.build().baselines());
    assertEquals(List.of(), facts.build().verdictReasons());
  }

  @Test
  void aScoreThatIsNotFiniteIsNullInJson() throws IOException {
    OutcomeBuilder facts = new OutcomeBuilder(Identity.NONE, Optional.empty(), 1, 0);
    facts.scores(1, Map.of("loss", Double.NaN, "r2", Double.NEGATIVE_INFINITY));
    assertEquals(
        JsonParser.parseString("{loss: null, r2: null}"),
        JsonParser.parseString(facts.build().toJson()).getAsJsonObject().get("scores"));
  }
}
