package dev.garrison.tools.plot;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.util.List;
import org.junit.jupiter.api.Test;

class RunNamesTest {
  private static RunSettings run(String rule, String codec, String momentum) {
    return new RunSettings(
        ImmutableMap.of("aggregator", rule, "codec", codec, "worker-momentum", momentum),
        ImmutableList.of(),
        "");
  }

  private static List<String> labels(List<RunSettings> runs) {
    return runs.stream().map(new RunNames(runs)::own).toList();
  }

  @Test
  void aLegendLeavesDefaultsOut() {
    assertEquals(
        List.of("krum", "median, codec sign, worker-momentum 0.9"),
        labels(List.of(run("krum", "float32", "0.0"), run("median", "sign", "0.9"))));
  }

  @Test
  void aRunWithOnlyDefaultsStillHasALabel() {
    assertEquals(
        List.of("codec float32", "codec sign"),
        labels(List.of(run("krum", "float32", "0.0"), run("krum", "sign", "0.0"))));
  }
}
