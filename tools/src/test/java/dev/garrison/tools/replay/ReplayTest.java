package dev.garrison.tools.replay;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Proposals;
import dev.garrison.runner.records.RecordedStep;
import dev.garrison.runner.state.Checkpoint;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class ReplayTest {
  @TempDir private Path folder;

  private String train(String more) {
    Outcome outcome =
        Outcome.of(() ->
            dev.garrison.runner.Main.run(
                new StopSignal(),
                ("--experiment blobs,features:8 --lr 0.001 --aggregator krum --nb-workers 5 --nb-decl-byz-workers 1 --nb-real-byz-workers 1 --attack reverse --checkpoint-dir "
                        + folder
                        + " "
                        + more)
                    .split(" ")));
    assertEquals(0, outcome.status(), outcome.err());
    return outcome.out();
  }

  private Outcome replay(int status, String words) {
    Outcome outcome =
        Outcome.of(() -> Replay.run(new StopSignal(), (folder + " " + words).split(" ")));
    assertEquals(status, outcome.status(), outcome.out() + outcome.err());
    return outcome;
  }

  @Test
  void kappaByHand() {
    Proposals rows = Proposals.of(new float[][] {{0}, {1}, {2}, {10}});
    rows.exclude(0);
    rows.exclude(3);
    assertArrayEquals(
        new double[] {0.5, 0.5, 0, 0.375, 0.494863, 1, 1 / 3.0},
        Measures.of(new RecordedStep(rows, Set.of(0, 1, 2), List.of()), new float[] {1.5f}, 1)
            .values(),
        1e-6);
  }

  @Test
  void theRunsOwnRuleExcludesWhomItDidAndTheMeanPointsBackwards() throws IOException {
    train("--until-step 4 --record-proposals 2");
    replay(0, "--aggregator krum average lasa");
    List<String> lines = Files.readAllLines(folder.resolve("replay.csv"));
    assertEquals(7, lines.size());
    assertTrue(
        lines
            .get(1)
            .startsWith(
                "krum,2,"
                    + Files.readAllLines(folder.resolve("metrics.csv")).get(2).split(",", -1)[11]
                    + ","),
        lines::toString);
    // (4 − 100) / 5 times the honest mean
    assertTrue(lines.get(2).contains(",20.20,180.0,"), lines::toString);
    Path file = RecordedStep.files(folder).get(2L);
    Files.write(file, Arrays.copyOf(Files.readAllBytes(file), 99));
    assertTrue(replay(2, "--aggregator krum").err().contains("damaged"));
  }

  @Test
  void recordsAreThinnedOutToTheirLimit() throws IOException {
    assertTrue(
        train("--model mlp,hidden:100 --max-step 32 --record-proposals 1 --record-limit 1")
            .contains("% of the disk"));
    NavigableMap<Long, Path> files = RecordedStep.files(folder);
    assertTrue(
        files.firstKey() > 1
            && files.values().stream().mapToLong(file -> file.toFile().length()).sum() <= 1e6);
    assertEquals(32, files.firstKey() * files.size());
  }

  @Test
  void verifiesARunAndFindsWhatWasForged() throws IOException {
    train("--max-step 9 --checkpoint-delta 4 --worker-momentum 0.5");
    assertEquals("verified: steps 1 to 9, from the seed", replay(0, "--verify ..").lastLine());
    assertEquals(
        "verified: steps 5 to 7, from the checkpoint of step 4",
        replay(0, "--verify 5..7").lastLine());
    replay(2, "--verify 5..10");
    try (Checkpoint other = Checkpoint.builder(9, "{}").put("parameters", new float[3]).build()) {
      new CheckpointStore(folder, 9, 1).save(other);
    }
    assertTrue(replay(1, "--verify 8..").lastLine().contains("checkpoint of step 9 is not"));
    Path file = folder.resolve("metrics.csv");
    Files.writeString(file, Files.readString(file).replaceFirst("(\n6,.*,)\\w+", "$1bad"));
    assertTrue(replay(1, "--verify 4..9").lastLine().startsWith("differs: step 6 "));
  }

  @Test
  void aDifferenceAccusesNoRunOnAGpu() throws IOException {
    train("--model jvm-logistic --max-step 1 --use-gpu");
    Path file = folder.resolve("metrics.csv");
    Files.writeString(file, Files.readString(file).replaceFirst("(\n1,.*,)\\w+", "$1bad"));
    assertTrue(
        replay(2, "--verify ..").err().contains("other cards or libraries round differently"));
  }

  @Test
  void aDifferenceAccusesNoRunOfAnotherProcessor() throws IOException {
    train("--model jvm-logistic --max-step 1");
    Path run = folder.resolve("run.json");
    Files.writeString(
        run, Files.readString(run).replace("\"processor\": \"", "\"processor\": \"Another "));
    replay(0, "--verify ..");
    Path file = folder.resolve("metrics.csv");
    Files.writeString(file, Files.readString(file).replaceFirst("(\n1,.*,)\\w+", "$1bad"));
    assertTrue(replay(2, "--verify ..").err().contains("the run had (Another "));
  }

  @Test
  void refusesZenoOnRecordedRows() {
    train("--model jvm-logistic --max-step 2 --record-proposals 1");
    String said = replay(2, "--aggregator zeno").err();
    assertTrue(said.contains("--aggregator zeno: this defence needs the model"), said);
  }

  @Test
  void namesThePreAggregatorThatNeedsTheModel() {
    train("--model jvm-logistic --max-step 1 --record-proposals 1 --pre-aggregators kardam");
    String said = replay(2, "--aggregator average").err();
    assertTrue(said.contains("--pre-aggregators kardam: needs the model"), said);
  }

  @Test
  void neitherTheTableNorAFigureReplacesAnInput(@TempDir Path other) throws IOException {
    train("--until-step 2 --record-proposals 1");
    String metrics = Files.readString(folder.resolve("metrics.csv"));
    replay(2, "--out " + folder.resolve("metrics"));
    Path linked = Files.move(folder.resolve("metrics.csv"), other.resolve("kept.svg"));
    Files.createSymbolicLink(folder.resolve("metrics.csv"), linked);
    Outcome refused = replay(2, "--out " + other.resolve("kept"));
    assertTrue(refused.err().contains("this command reads that file"), refused.err());
    assertEquals(metrics, Files.readString(linked));
  }
}
