package dev.garrison.runner.trials;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.garrison.core.OptionValues;
import dev.garrison.core.PluginRegistry;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.training.Kinds;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TrialRunTest {
  private static final String RUN = "--nb-workers 100 --f 20 --aggregator caf --lr 1 ";
  private static final String SHORT = " --max-step 10 --checkpoint-dir -";

  private static OptionValues options(String words) {
    return Request.arguments(words.strip().split(" +", -1));
  }

  private static TrialRun trial(String more) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      return TrialOptions.of(registry, options(RUN + more), 10, 10);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--worker-momentum 0.9 --look-ahead always",
        "--participation 50 --weights examples --codec bfloat16",
        "--trainer asynchronous --buffer 60"
      })
  void inheritsWhatAffectsTheNumbers(String more) {
    assertEquals(options(RUN + more + SHORT), trial(more).options());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--seed 4 --attack reverse --nb-real-byz-workers 1 --byzantine-ids 3",
        "--server local --udp 2 --step-timeout 1 --max-wait 5",
        "--sites federation --listen 127.0.0.1:0 --schema schema.json --test-data csv,file:a.csv",
        "--export-dir model --record-proposals 1 --epochs 3",
        "--trainer replicated-servers"
      })
  void leavesOutAttackersOtherMachinesAndFiles(String more) {
    assertEquals(options(RUN + SHORT), trial(more).options());
  }

  @Test
  void aControlKeepsAllButTheDefenceAndTheAttackers() {
    String kept = " --lr 1 --seed 4 --worker-momentum 0.9 --flush-momentum --codec bfloat16";
    String dropped =
        " --nb-workers 9 --f 2 --aggregator median --pre-aggregators nnm --weights examples --attack reverse --nb-real-byz-workers 1";
    RunConfig run = RunConfig.of(options(kept + dropped));
    assertEquals(
        options("--nb-workers 1 --aggregator average" + kept + SHORT),
        TrialOptions.controlOf(run, 10).options());
  }

  @Test
  void refusesAPrivateRun() {
    assertThrows(IllegalArgumentException.class, () -> trial("--privacy rate:0.1,noise:1"));
  }

  @Test
  void fewerWorkersKeepTheShareOfLiars() {
    assertEquals(
        options("--nb-workers 12 --f 3 --aggregator caf --lr 1" + SHORT),
        trial("--trusted-workers 99").withAtMost(12).options());
  }
}
