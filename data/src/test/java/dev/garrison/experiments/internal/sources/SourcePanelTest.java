package dev.garrison.experiments.internal.sources;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class SourcePanelTest {
  /** Returns sources of 100 rows, among which those with a 3 in their names have swapped labels. */
  private static SourcePanel panel(int... numbers) {
    List<SourceStatistics> sources = new ArrayList<>();
    BitSet distrusted = new BitSet();
    for (int number : numbers) {
      LabelStatistics.Builder labels = new LabelStatistics.Builder(2);
      Random random = new Random(number);
      for (int row = 0; row < 100; row++) {
        double chance = random.nextDouble();
        labels.add((chance > 0.5) == (number % 10 == 3) ? 0 : 1, new double[] {1 - chance, chance});
      }
      distrusted.set(sources.size(), number % 10 == 3);
      sources.add(
          new SourceStatistics(
              "ä" + number, 0, labels.build(), List.of(Magnitude.of(random.doubles(100)))));
    }
    return new SourcePanel(sources, distrusted, List.of("x"), List.of("no", "yes"));
  }

  @Test
  void joinedPanelsEqualOnePanelOfAllSources() {
    assertEquals(
        panel(1, 2, 3, 4, 5),
        SourcePanel.join(List.of(panel(2, 4).toBytes(), panel(1, 3, 5).toBytes())));
  }

  @Test
  void suspectsShareAShardAndSourcesKeepTheirFullSizes() {
    SourcePanel panel = panel(1, 13, 2, 3, 4, 5);
    Map<String, Long> rows =
        panel.sources().stream().collect(Collectors.toMap(SourceStatistics::name, source -> 7000L));
    PackedSources packed = PackedSources.pack("s", panel, rows, Optional.empty(), Optional.empty());
    assertEquals(new SourceWorkers(5, 2), packed.size());
    assertEquals(List.of(0, 4, 1, 4, 2, 3), packed.shards());
    assertEquals(7000, packed.findings().get(0).rows());
  }
}
