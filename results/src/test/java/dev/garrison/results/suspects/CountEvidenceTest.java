package dev.garrison.results.suspects;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CountEvidenceTest {
  @TempDir private Path folder;

  private List<String> evidence(String first, String others) throws IOException {
    List<WorkerRow> workers =
        WorkerRow.read(
            Files.write(
                folder.resolve("workers.csv"),
                List.of(
                    "worker,on_time,excluded,missing,malformed,strikes",
                    "0," + first,
                    "1," + others,
                    "2," + others)));
    return workers.stream()
        .map(new CountEvidence(workers, folder.resolve("disagreements.csv"))::about)
        .map(found -> found.stream().map(Finding::evidence).collect(Collectors.joining("; ")))
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "300,300 | 300,267 | excluded at 300 of 300 steps (median worker: 89%)",
        "20,20 | 20,18 | ''",
        "10000,3000 | 10000,2000 | ''",
        "2,2 | 2,0 | ''",
        "0,0 | 50,0 | ''",
        "98,0,2 | 100,0 | ''",
        "0,0,100 | 100,0 | missing at 100 of 100 steps",
        "9,0,0,1,2 | 9,0 | sent malformed messages once; fell below the reputation threshold 2 times"
      })
  void onlyClearEvidenceCounts(String first, String others, String expected) throws IOException {
    assertEquals(List.of(expected, "", ""), evidence(first, others));
  }

  @Test
  void anUndecidedVoteAccusesNobody() throws IOException {
    Files.writeString(
        folder.resolve("disagreements.csv"),
        "step,worker,batch,verdict\n1,0,0,proven\n2,0,0,outvoted\n2,1,0,undecided\n3,");
    assertEquals(List.of("contradicted on a shared batch 2 times", "", ""), evidence("3,0", "3,0"));
  }
}
