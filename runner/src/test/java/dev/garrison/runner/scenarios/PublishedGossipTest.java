package dev.garrison.runner.scenarios;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.primitives.Doubles;
import dev.garrison.experiments.TorchRandom;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What it takes to repeat the runs of He, Karimireddy and Jaggi 2022. */
@Tag("gate")
class PublishedGossipTest {
  private static final String SMALL =
      " --experiment digits,model:logistic --nb-workers 3 --max-step 6 --learning-rate ";

  @TempDir private Path folder;

  private Path run(String options) throws IOException {
    Path dir = Files.createTempDirectory(folder, "run");
    List<String> words = new ArrayList<>(List.of("--checkpoint-dir", dir.toString()));
    Splitter.on(' ')
        .split(
            "--seed 4 --no-progress --evaluation-delta -1 --evaluation-period -1 --trainer peer-to-peer,"
                + options)
        .forEach(words::add);
    Outcome outcome = Runs.run(words);
    assertEquals(0, outcome.status(), outcome.err());
    return dir;
  }

  private double[] losses(String options) throws IOException {
    return Files.readAllLines(run(options).resolve("metrics.csv")).stream()
        .skip(1)
        .mapToDouble(line -> Double.parseDouble(Splitter.on(',').splitToList(line).get(2)))
        .toArray();
  }

  @Test
  void replayRepeatsTheFirstBatches() throws IOException {
    assertEquals(2, DoubleStream.of(losses("replay:2" + SMALL + "1e-30")).distinct().count());
  }

  /** Nobody mixes, and the rate is too small to change a bit. */
  @Test
  void eachNodeStartsFromPyTorchsSeedPlusItsId() throws IOException {
    Map<String, float[]> saved =
        RunFiles.vectors(
            run("spread:6,pytorch-seed:100,algorithm:(mozi,alpha:1)" + SMALL + "1e-30"));
    for (int node = 0; node < 3; node++) {
      float[] model = saved.get("nodes/model" + node);
      TorchRandom random = new TorchRandom(100 + node);
      double[] kernelAndBias =
          Doubles.concat(random.normals(model.length - 10), random.normals(10));
      for (int k = 0; k < model.length; k++) {
        assertEquals((float) (6 * kernelAndBias[k]), model[k]);
      }
    }
  }

  /** Two steps round differently than one of twice the length. */
  @Test
  void withoutMixingEachFurtherStepOfMoziDoublesTheRate() throws IOException {
    double[] doubled = losses("algorithm:(mozi,alpha:1)" + SMALL + "0.2");
    assertArrayEquals(
        doubled, losses("algorithm:(mozi,alpha:1,step-twice:true)" + SMALL + "0.1"), 1e-5);
    assertArrayEquals(
        doubled, losses("algorithm:(mozi,alpha:1,trial-rate:0.1)" + SMALL + "0.1"), 1e-5);
  }
}
