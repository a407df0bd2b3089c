package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.WithheldLoss;
import dev.garrison.experiments.Evaluation;
import dev.garrison.sites.federation.SitesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WithheldLossCurvesTest {
  @Test
  void lossesThatSitesWithholdAreNoDivergence(@TempDir Path dir) throws IOException {
    Path metrics = dir.resolve("metrics.csv");
    ImmutableList<Integer> nobody = ImmutableList.of();
    try (MetricsFile file = new MetricsFile(metrics, 0)) {
      file.append(
          new StepMetrics(
              1,
              0,
              Double.NaN,
              1,
              1,
              0,
              0,
              0,
              0,
              0,
              3,
              nobody,
              nobody,
              nobody,
              nobody,
              false,
              0,
              0,
              ""));
    }
    Evaluation scores = new Evaluation(WithheldLoss.DOUBLE, OptionalDouble.of(0.5));
    Optional<Path> eval =
        Optional.of(Files.writeString(dir.resolve("eval"), EvaluationLine.of(0, 0, scores) + "\n"));
    assertEquals(OptionalLong.of(1), RunCurves.read(metrics, eval).diverged());
    SitesFile.JSON.write(
        dir.resolve(SitesFile.NAME), new SitesFile(List.of(), List.of(), List.of()));
    assertEquals(OptionalLong.empty(), RunCurves.read(metrics, eval).diverged());
  }
}
