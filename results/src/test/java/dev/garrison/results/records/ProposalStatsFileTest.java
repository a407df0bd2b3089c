package dev.garrison.results.records;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProposalStatsFileTest {
  @TempDir private Path folder;

  private static ProposalStatsFile add(ProposalStatsFile file, long from, long to) {
    for (long step = from; step <= to; step++) {
      float value = 1f / step;
      file.add(
          new ProposalStats(
              0, step, step, 1, 0, 1, value, value, Float.NaN, value, -value, value, value));
    }
    return file;
  }

  @Test
  void aMillionStepsTakeFewRowsAndAllCount() throws IOException {
    List<ProposalStats> rows = add(new ProposalStatsFile(folder, 0), 1, 1_000_000).rows();
    assertEquals(223, rows.size());
    assertEquals(1_000_000, rows.stream().mapToLong(ProposalStats::measured).sum());
  }

  @ParameterizedTest
  @CsvSource({"0,5", "8,8", "8,30", "11,11", "11,13", "11,30"})
  void aKilledRunResumesWithTheSameRows(int checkpoint, int killed) throws IOException {
    add(new ProposalStatsFile(folder, 0), 1, killed).write();
    assertEquals(
        add(new ProposalStatsFile(folder, 0), 1, 40).rows(),
        add(new ProposalStatsFile(folder, checkpoint), checkpoint + 1, 40).rows());
  }

  @Test
  void aSeatsNextHolderGetsItsOwnRow() throws IOException {
    ProposalStatsFile file = add(new ProposalStatsFile(folder, 0), 1, 3);
    file.endRow(0);
    assertEquals(
        List.of(1L, 5L), add(file, 5, 6).rows().stream().map(ProposalStats::first).toList());
  }
}
