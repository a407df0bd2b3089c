package dev.garrison.runner.scenarios;

import static dev.garrison.runner.scenarios.DeviceRuns.DEVICE;
import static dev.garrison.runner.scenarios.DeviceRuns.HEAP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.results.records.MetricsFile;
import dev.garrison.results.records.StepMetrics;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whole runs whose rows lie on the processor's device. */
@Tag("gate")
class DeviceRunsTest {
  private static final String RECOMMENDED = "--nb-workers 7 --f 1 --no-progress ";
  private static final String UNWATCHED =
      "--evaluation-delta -1 --evaluation-period -1 --checkpoint-period 100000 ";

  @TempDir private Path folder;

  private Outcome train(String space, String options, String dir) {
    return DeviceRuns.train(
        space, RECOMMENDED + UNWATCHED + options + " --checkpoint-dir " + folder.resolve(dir));
  }

  private List<StepMetrics> metrics(String dir) throws IOException {
    List<StepMetrics> rows = new ArrayList<>();
    MetricsFile.read(folder.resolve(dir).resolve("metrics.csv"), rows::add);
    return rows;
  }

  private List<String> checksums(String dir) throws IOException {
    return metrics(dir).stream().map(StepMetrics::checksum).toList();
  }

  /** The twentieth step checks what clamping discards. */
  @Test
  void theRecommendedDefenceWithItsRecordsAgreesWithTheHeapAndMovesNoVector() throws IOException {
    String options = "--lr 0.3 --max-step 21 --summary-delta 5";
    train(HEAP, options, "heap");

    Outcome run = train(DEVICE, options, "device");

    assertEquals(Collections.nCopies(20, 0L), DeviceRuns.traffic(run));
    double loss = metrics("heap").getLast().meanHonestLoss();
    // The spaces round some sums differently at each step
    assertEquals(loss, metrics("device").getLast().meanHonestLoss(), 1e-4);
  }

  @Test
  void aResumeKeepsTheBitsOnTheDeviceAndMayChangeTheSpace() throws IOException {
    String options =
        "--aggregator median --worker-momentum 0.9 --lr 0.3 --summary-dir - --until-step ";
    train(DEVICE, options + 4, "whole");
    train(DEVICE, options + 2, "parts");
    train(DEVICE, options + 4, "parts");
    assertEquals(checksums("whole"), checksums("parts"));

    train(HEAP, options + 5, "parts");

    assertEquals(checksums("whole"), checksums("parts").subList(0, 4));
  }

  @Tag("long")
  @ParameterizedTest
  @ValueSource(strings = {"", "--local-steps 2", "--participation 6"})
  void theRecommendationChoosesTheRateOfTheHeap(String more) {
    String options = RECOMMENDED + UNWATCHED + "--max-step 12 --checkpoint-dir - " + more;

    Outcome device = DeviceRuns.train(DEVICE, options);

    assertEquals(chosen(DeviceRuns.train(HEAP, options)), chosen(device));
    assertEquals(Collections.nCopies(11, 0L), DeviceRuns.traffic(device));
  }

  private static String chosen(Outcome run) {
    return (run.out() + run.err())
        .lines()
        .filter(line -> line.startsWith("chosen:"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aRunThatCannotFitOnTheDeviceIsRefusedInOneLine() {
    // 4,000 workers with two rows of 75 million values need over 2 TiB
    Outcome run =
        DeviceRuns.attempt(
            DEVICE,
            "--dataset blobs --model mlp,hidden:1000000 --nb-workers 4000 --f 0 --aggregator average --worker-momentum 0.9 --lr 0.1 --max-step 1 --checkpoint-dir -");

    assertEquals(2, run.status(), run.err());
    assertTrue(
        run.err()
            .lines()
            .toList()
            .getLast()
            .startsWith("error: this run does not fit into the device's memory: "),
        run.err());
  }
}
