package dev.garrison.tools.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.training.Kinds;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An upgrade may change the recommended options of a command that is repeated unchanged. */
class RefittedSettingTest {
  private static final DataFingerprint DATA = fingerprint();

  private static DataFingerprint fingerprint() {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      return Experiment.create(registry, PluginSpec.of("linreg"), new Seed(0)).fingerprint();
    }
  }

  private static Setting setting(String build, String rule, String optimizer) {
    return new Setting(
        ImmutableSortedMap.of("garrison", build, "--aggregator", rule, "--optimizer", optimizer),
        DATA,
        4);
  }

  @Test
  void onlyAnotherBuildMayHaveChosenOtherOptionsForTheSameRule() {
    Setting now = setting("new", "caf", "sgdw");

    assertEquals("", now.differences(setting("old", "caf", "sgd")));
    assertEquals(
        "--optimizer is sgd there, sgdw here", now.differences(setting("new", "caf", "sgd")));
    assertEquals(
        "--aggregator is krum there, caf here", now.differences(setting("old", "krum", "sgdw")));
  }
}
