package dev.garrison.runner.scenarios;

import static dev.garrison.runner.pages.HeartTables.HOSPITALS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ListMultimap;
import dev.garrison.results.suspects.Concern;
import dev.garrison.results.suspects.Finding;
import dev.garrison.results.suspects.Inequality;
import dev.garrison.results.suspects.MeasuredRun;
import dev.garrison.runner.pages.HeartTables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Four hospitals of the UCI Heart Disease data, whose patients differ much. */
@Tag("long")
@Tag("extras")
class HospitalSuspectsTest {
  private static final int SWITZERLAND = 2;

  @TempDir private Path folder;

  @BeforeEach
  void writeTablesAndSchema() throws IOException {
    HeartTables.write(folder);
  }

  private ListMultimap<Integer, Finding> findings(int sites, String options) throws IOException {
    String data =
        IntStream.range(0, sites)
            .mapToObj(k ->
                "csv,file:%1$s.csv,test-file:%1$s-test.csv"
                    .formatted(folder.resolve(HOSPITALS.get(k % HOSPITALS.size()))))
            .collect(Collectors.joining(" "));
    String command =
        "--site-data %s --schema %s --model logistic --lr 0.1 --f 1 --nb-workers %s %s"
            .formatted(data, folder.resolve("schema.json"), sites, options);
    return MeasuredRun.findings(
        MeasuredRun.record(folder, command, 500).rows(), new Inequality(true, false, false));
  }

  @ParameterizedTest
  @ValueSource(strings = {"median", "caf", "trimmed-mean --pre-aggregators nnm"})
  void onlyTheLiarLooksFaultyAndMixingSidelinesSwitzerland(String defence) throws IOException {
    int sidelined = 0;
    for (int seed = 0; seed < 10; seed++) {
      String options = "--aggregator " + defence + " --seed " + seed;
      ListMultimap<Integer, Finding> attacked =
          findings(
              5,
              options
                  + " --local-attack blind-inversion,factor:100 --nb-local-byz-workers 1 --local-attack-ids 4");
      assertEquals(Set.of(4), MeasuredRun.faulty(attacked), options);
      assertEquals(Concern.OPPOSED_OR_OVERSIZED, attacked.get(4).get(0).concern(), options);
      ListMultimap<Integer, Finding> honest = findings(4, options);
      assertEquals(Set.of(), MeasuredRun.faulty(honest), options);
      if (defence.endsWith("nnm") && !honest.isEmpty()) {
        sidelined++;
        assertEquals(Set.of(SWITZERLAND), honest.keySet(), options);
        assertTrue(honest.get(SWITZERLAND).get(0).evidence().contains("influence"), options);
      }
    }
    assertTrue(!defence.endsWith("nnm") || sidelined >= 8, sidelined + " of 10 seeds");
  }
}
