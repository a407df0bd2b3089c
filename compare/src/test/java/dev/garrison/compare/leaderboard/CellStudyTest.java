package dev.garrison.compare.leaderboard;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.aggregators.Aggregator;
import dev.garrison.aggregators.Proposals;
import dev.garrison.core.OptionValues;
import dev.garrison.core.Plugin;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.testing.Printed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("gate")
class CellStudyTest {
  private static final OptionValues BLOBS =
      Protocol.task(PluginSpec.of("blobs"), "jvm-logistic", "iid");
  private static final Protocol.Setting FEW = new Protocol.Setting("few", BLOBS, 3);
  private static final Protocol.Setting MANY = new Protocol.Setting("many", BLOBS, 7);

  /** The first rate leaves the model as it began. */
  private static final Protocol PROTOCOL =
      new Protocol(
          List.of(FEW, MANY),
          10,
          List.of("reverse", "nan", "huge", "little", "silent"),
          List.of(1e-9, 1.0),
          List.of(301L, 302L));

  @TempDir private Path folder;

  /** Fails in the middle of a run. */
  @Plugin(name = "broken", summary = "always throws")
  public static final class Broken implements Aggregator {
    @Override
    public void aggregate(Proposals proposals, float[] out) {
      throw new IllegalStateException("a slip");
    }
  }

  private static CellJob job(String row, Protocol.Setting setting) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      return PROTOCOL.job(Entry.bundled(row, registry), setting);
    }
  }

  private Results measure(CellJob... jobs) throws IOException {
    return new CellStudy(1, new StopSignal(), folder).measure(List.of(jobs));
  }

  @Test
  void theFirstSeedMeetsEveryAttackAndARepetitionReusesTheCell() throws IOException {
    List<Measurement> measured = measure(job("median", FEW)).measurements();
    assertEquals(List.of(1.0, 1.0), measured.stream().map(Measurement::rate).toList());
    assertEquals(
        Set.of("none", "reverse", "nan", "huge", "little", "silent"),
        measured.get(0).accuracy().keySet());
    assertEquals(4, measured.get(1).accuracy().size());
    assertEquals(List.of(), new Standing(measured, false).broken());
    // New runs would have other times
    assertEquals(measured, measure(job("median", FEW)).measurements());
  }

  @Test
  void aRuleThatEveryRateBreaksIsMarkedAndStillShowsWhatItLearnsUnattacked() throws IOException {
    Protocol reversing =
        new Protocol(
            List.of(FEW), 10, List.of("empire,epsilon:100"), PROTOCOL.rates(), List.of(301L));
    Entry average = new Entry("average", "", OptionValues.none().with("aggregator", "average"));
    Standing row = new Standing(measure(reversing.job(average, FEW)).measurements(), false);

    Measurement measured = row.measurements().get(0);
    assertEquals(List.of(1e-9, 1.0), List.of(measured.rate(), measured.unattacked().rate()));
    assertTrue(row.clean() > 0.2 && measured.accuracy().get("none") < 0.12, measured.toString());
    assertTrue(measured.constant().test() > 0 && measured.constant().tuning() > 0);
    assertEquals(List.of("few"), row.broken(), measured.toString());
  }

  @Test
  void aRefusalIsKeptAndAHaltBySilenceIsNoScore() throws IOException {
    Results results = measure(job("bulyan", MANY), job(Entry.SHAM, FEW), job("bulyan", FEW));
    assertEquals(1, results.refusals().size());
    assertTrue(results.refusals().get(0).reason().contains("needs n >= 4f + 3"));
    assertEquals(
        List.of(true, false),
        results.measurements().stream()
            .filter(measured -> measured.seed() == 301)
            .map(measured -> measured.accuracy().containsKey("silent"))
            .toList());
  }

  @Test
  void theWarningsOfRunsAreShownOnceAlsoWhenTheCellIsReused() throws IOException {
    Protocol.Setting repeating = new Protocol.Setting("many", BLOBS.with("batch-size", 5000), 3);
    Protocol oneStep =
        new Protocol(List.of(repeating), 1, List.of("nan"), List.of(1.0), List.of(301L));
    Entry median = new Entry("median", "", OptionValues.none().with("aggregator", "median"));
    CellJob job = oneStep.job(median, repeating);
    for (int repetition = 0; repetition < 2; repetition++) {
      try (Printed printed = new Printed()) {
        measure(job);
        assertEquals(
            1,
            printed.err().lines().filter(line -> line.contains("repeat within a batch")).count(),
            printed.err());
        String opening = "measuring the accuracy of median under attack (settings: many); a line";
        assertEquals(repetition == 0, printed.err().startsWith(opening), printed.err());
      }
    }
  }

  @Test
  void theDefaultGetsNoOptionOfTraining() {
    CellJob job = job(Entry.F_ALONE, FEW);
    assertEquals(List.of(), job.rates());
    assertEquals(
        Set.of(
            "experiment",
            "nb-workers",
            "nb-decl-byz-workers",
            "nb-real-byz-workers",
            "attacker-data",
            "max-step",
            "evaluation-delta",
            "evaluation-period"),
        OptionValues.of(job.options()).given());
  }

  @Test
  void aRuleThatFailsIsNamedAlsoAtTheNextAttempt() {
    for (int attempt = 0; attempt < 2; attempt++) {
      CellJob job = job(Broken.class.getName(), FEW);
      String message = assertThrows(UserException.class, () -> measure(job)).getMessage();
      assertTrue(message.contains("Broken, few: ") && message.contains("a slip"), message);
    }
  }
}
