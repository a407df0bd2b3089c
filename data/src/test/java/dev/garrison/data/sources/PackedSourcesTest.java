package dev.garrison.data.sources;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PackedSourcesTest {
  private static SourceFinding finding(int number) {
    boolean swapped = number % 10 == 3;
    Diagnosis diagnosis = swapped ? Diagnosis.SWAPPED_LABELS : Diagnosis.CONSISTENT;
    return new SourceFinding("ä" + number, 100, diagnosis, 0, 0, "", swapped);
  }

  @Test
  void suspectsOfAllPanelsShareAShardAndSourcesKeepTheirFullSizes() {
    List<SourceFinding> judged =
        IntStream.of(2, 4, 13, 1, 3, 5).mapToObj(PackedSourcesTest::finding).toList();
    Map<String, Long> rows =
        judged.stream().collect(Collectors.toMap(SourceFinding::name, source -> 7000L));
    PackedSources packed =
        PackedSources.pack("s", judged, rows, Optional.empty(), Optional.empty());
    assertEquals(new SourceWorkers(5, 2), packed.size());
    assertEquals(List.of(0, 4, 1, 4, 2, 3), packed.shards());
    assertEquals(7000, packed.findings().get(0).rows());
  }
}
