package dev.garrison.compare.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.core.Plugin;
import dev.garrison.core.UserException;
import dev.garrison.core.net.Downloads;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Model;
import dev.garrison.experiments.Partition;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PlanWithoutDataTest {
  @TempDir private Path folder;

  /** Data that must be downloaded, on a machine without a network. */
  @Plugin(name = "remote-data", summary = "data that cannot be downloaded")
  public static final class RemoteData implements Experiment {
    public RemoteData() {
      Downloads.announce();
      throw new UserException("tried to download");
    }

    @Override
    public Dataset train() {
      throw new AssertionError();
    }

    @Override
    public Dataset test() {
      throw new AssertionError();
    }

    @Override
    public Model model() {
      throw new AssertionError();
    }

    @Override
    public int batchSize() {
      throw new AssertionError();
    }

    @Override
    public int evalBatchSize() {
      throw new AssertionError();
    }

    @Override
    public Partition partition() {
      throw new AssertionError();
    }
  }

  private Outcome sweep(String attack, String option) throws IOException {
    Path grid =
        Files.writeString(
            folder.resolve("grid.json"),
            """
            {"experiment": "%s", "nb-workers": 5, "f": 1, "max-step": 3, "seeds": 2,
             "aggregator": ["median", "bulyan"], "attack": ["none", "%s"]}
            """
                .formatted(RemoteData.class.getName(), attack));
    return Outcome.of(
        () -> Sweep.run(new StopSignal(), grid.toString(), "--dir", folder + "/sweeps", option));
  }

  @Test
  void aPlanCountsItsRunsAndNamesTheMissingData() throws IOException {
    Outcome plan = sweep("label-flip", "--plan");
    assertEquals(0, plan.status(), plan.err());
    assertTrue(
        plan.out()
            .matches(
                "(?s)8 runs\n +4 cannot be: .* 4 on data that is not downloaded yet\ncost: unknown .* garrison data .*RemoteData.*"),
        plan.out());
    assertFalse(Files.exists(folder.resolve("sweeps")));
  }

  @Test
  void aPlanStillFindsMistakes() throws IOException {
    Outcome plan = sweep("revers", "--plan");
    assertEquals(2, plan.status());
    assertTrue(plan.err().contains("did you mean"), plan.err());
  }

  @Test
  void aSweepThatRunsDownloads() throws IOException {
    assertTrue(sweep("zero", "--estimate").err().contains("tried to download"));
  }
}
