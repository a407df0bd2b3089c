package dev.garrison.compare.redteam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.common.collect.ImmutableSortedMap;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.Experiment;
import dev.garrison.runner.training.Kinds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An upgrade may change the recommended options of a command that is repeated unchanged. */
class RefittedSettingTest {
  private static final DataFingerprint DATA = fingerprint("linreg");

  private static DataFingerprint fingerprint(String experiment) {
    try (PluginRegistry registry = PluginRegistry.load(Kinds.ALL, List.of())) {
      return Experiment.create(registry, PluginSpec.of(experiment), new Seed(0)).fingerprint();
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

    TypedOptions typed =
        TypedOptions.of(RedTeamOptions.parse("--aggregator", "caf", "--optimizer", "sgdw"));
    assertEquals("", now.differences(setting("old", "caf", "sgd"), typed));
    assertEquals(
        "--optimizer is sgd there, sgdw here",
        now.differences(setting("new", "caf", "sgd"), typed));
    assertEquals(
        "--aggregator is krum there, caf here",
        now.differences(setting("old", "krum", "sgdw"), typed));
  }

  /** Returns a setting with the options of a full command line, each of which has one value. */
  private static Setting expanded(String build, String command) {
    Map<String, String> values = new HashMap<>(Map.of("garrison", build));
    String[] words = command.split(" ", -1);
    for (int k = 0; k < words.length; k += 2) {
      values.put(words[k], words[k + 1]);
    }
    return new Setting(ImmutableSortedMap.copyOf(values), DATA, 4);
  }

  private static String differences(String typed, String here, String there) {
    return expanded("new", here)
        .differences(
            expanded("old", there), TypedOptions.of(RedTeamOptions.parse(typed.split(" ", -1))));
  }

  @Test
  void anotherBuildsShortFormMayChooseEverythingThatWasNotTyped() {
    assertEquals(
        "",
        differences(
            "t.csv drop:id --label y --max-step 8 --lr 0.1",
            "--experiment csv,file:t.csv,label:y,drop:id,majority:1 --max-step 8 --model mlp --aggregator median --learning-rate exponential,initial-rate:0.1,decay-step:200",
            "--experiment csv,file:t.csv,label:y,drop:(id,copy) --max-step 8 --model logistic --aggregator caf --learning-rate 0.1 --l1-regularize 0.002"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--experiment csv,file:other.csv,label:y,drop:id --model mlp",
        "--experiment csv,file:t.csv,label:z,drop:id --model mlp",
        "--experiment csv,file:t.csv,label:y,drop:id,source:shop --model mlp",
        "--experiment csv,file:t.csv,label:y --model mlp",
        "--experiment csv,file:t.csv,label:y,drop:id --model logistic",
        "--experiment mnist --model mlp",
        "--model mlp"
      })
  void whatTheShortFormWasGivenMustStillAgree(String there) {
    Setting here = expanded("new", "--experiment csv,file:t.csv,label:y,drop:id --model mlp");
    TypedOptions typed =
        TypedOptions.of(RedTeamOptions.parse("t.csv", "drop:id", "--label", "y", "--model", "mlp"));
    // Equal data would count as a file that has only moved
    Setting stored = new Setting(expanded("old", there).values(), fingerprint("logreg"), 4);

    assertNotEquals("", here.differences(stored, typed));
  }

  @Test
  void aFullFormLeavesOnlyItsDefenceAndItsDefaultsOpen() {
    String typed = "--experiment linreg --f 1";
    String here = "--experiment linreg --aggregator median --evaluation-delta 5";
    String there = "--experiment linreg --aggregator krum --evaluation-delta 2 --worker-clip 1";

    assertEquals("", differences(typed, here, there));
    assertEquals(
        "--codec is sign there, not given here", differences(typed, here, there + " --codec sign"));
  }
}
