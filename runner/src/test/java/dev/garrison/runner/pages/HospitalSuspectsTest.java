package dev.garrison.runner.pages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.math.Stats;
import com.google.common.primitives.Doubles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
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
  private static final ImmutableList<String> HOSPITALS =
      ImmutableList.of("cleveland", "hungarian", "switzerland", "va");
  private static final String HEADER =
      "age,sex,cp,trestbps,chol,fbs,restecg,thalach,exang,oldpeak,ill";
  private static final int SWITZERLAND = 2;
  private static final int COLUMNS = 10;

  @TempDir private Path folder;

  /** Every third patient is for testing, and the schema has the moments of all others. */
  @BeforeEach
  void writeTablesAndSchema() throws IOException {
    Path source = Path.of(System.getenv().getOrDefault("GARRISON_DATA_DIR", "data"), "heart");
    assumeTrue(Files.isDirectory(source), "there is no folder heart in GARRISON_DATA_DIR");
    List<List<String>> pooled = new ArrayList<>();
    for (String name : HOSPITALS) {
      List<String> train = Lists.newArrayList(HEADER);
      List<String> test = Lists.newArrayList(HEADER);
      List<String> lines = Files.readAllLines(source.resolve("processed." + name + ".data"));
      for (int i = 0; i < lines.size(); i++) {
        List<String> cells = Splitter.on(',').splitToList(lines.get(i));
        String row =
            String.join(",", cells.subList(0, COLUMNS))
                + (Double.parseDouble(Iterables.getLast(cells)) > 0 ? ",1" : ",0");
        if (i % 3 == 2) {
          test.add(row);
        } else {
          train.add(row);
          pooled.add(cells);
        }
      }
      Files.write(folder.resolve(name + ".csv"), train);
      Files.write(folder.resolve(name + "-test.csv"), test);
    }
    Files.writeString(
        folder.resolve("schema.json"),
        """
      {"format": 1, "inputs": "table", "missing": "mean", "columns": %s,
       "label": {"name": "ill", "kind": "class", "classes": ["0", "1"]}}
      """
            .formatted(IntStream.range(0, COLUMNS).mapToObj(k -> column(pooled, k)).toList()));
  }

  private static String column(List<List<String>> rows, int k) {
    Stats values =
        Stats.of(
            rows.stream()
                .map(row -> Doubles.tryParse(row.get(k)))
                .filter(Objects::nonNull)
                .toList());
    return "{\"name\": \"%s\", \"kind\": \"number\", \"mean\": %s, \"deviation\": %s}"
        .formatted(
            Splitter.on(',').splitToList(HEADER).get(k),
            values.mean(),
            values.populationStandardDeviation());
  }

  private ListMultimap<Integer, Finding> findings(int sites, String options) throws IOException {
    String data =
        IntStream.range(0, sites)
            .mapToObj(
                k ->
                    "csv,file:%1$s.csv,test-file:%1$s-test.csv"
                        .formatted(folder.resolve(HOSPITALS.get(k % HOSPITALS.size()))))
            .collect(Collectors.joining(" "));
    String command =
        "--site-data %s --schema %s --model logistic --lr 0.1 --f 1 --nb-workers %s %s"
            .formatted(data, folder.resolve("schema.json"), sites, options);
    return MeasuredRun.findings(MeasuredRun.record(folder, command, 500).rows());
  }

  @ParameterizedTest
  @ValueSource(strings = {"median", "caf", "trimmed-mean --pre-aggregators nnm"})
  void onlyTheLiarLooksFaultyAndMixingSidelinesSwitzerland(String defence) throws IOException {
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
      if (defence.endsWith("nnm")) {
        assertEquals(Set.of(SWITZERLAND), honest.keySet(), options);
        assertTrue(honest.get(SWITZERLAND).get(0).evidence().contains("influence"), options);
      }
    }
  }
}
