package dev.garrison.results.suspects;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ListMultimap;
import com.google.common.primitives.Ints;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures the manual's table of detection rates. */
@Tag("long")
class DetectionRatesTest {
  private static final String RUN =
      "--dataset blobs,features:16,classes:4,clusters:8,spread:1,model:jvm-logistic,partition:%s --nb-workers 9 --f 2 --max-step 200 --seed %s";
  private static final ImmutableSet<Integer> ATTACKERS = ImmutableSet.of(7, 8);
  private static final ImmutableSet<String> LOCAL =
      ImmutableSet.of("blind-inversion,factor:100", "blind-inversion", "label-flip");

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "none",
        "blind-inversion,factor:100",
        "nan",
        "random",
        "sign-flip",
        "blind-inversion",
        "label-flip",
        "zero",
        "min-max",
        "little",
        "mimic"
      })
  void theManualHasTheMeasuredRates(String attack) throws IOException {
    String row =
        "| `%s` | %s | %s |".formatted(attack, cells(attack, "iid"), cells(attack, "dirichlet"));
    System.out.println(row);
    assertTrue(Files.readAllLines(Path.of("../docs/results.md")).contains(row), row);
  }

  private String cells(String attack, String partition) throws IOException {
    boolean attacked = !attack.equals("none");
    String options =
        LOCAL.contains(attack)
            ? " --nb-local-byz-workers 2 --local-attack-ids 7,8 --local-attack "
            : " --nb-real-byz-workers 2 --byzantine-ids 7,8 --attacker-data copied --attack ";
    int[] attackers = new int[3];
    int[] honest = new int[3];
    for (int seed = 0; seed < 10; seed++) {
      ListMultimap<Integer, Finding> found =
          MeasuredRun.findings(
              MeasuredRun.record(
                      folder,
                      RUN.formatted(partition, seed) + (attacked ? options + attack : ""),
                      200)
                  .rows());
      for (int worker = 0; worker < 9; worker++) {
        int[] counts = attacked && ATTACKERS.contains(worker) ? attackers : honest;
        counts[
            MeasuredRun.faulty(found).contains(worker) ? 0 : found.containsKey(worker) ? 1 : 2]++;
      }
    }
    return (attacked ? Ints.join(" / ", attackers) : "–") + " | " + Ints.join(" / ", honest);
  }
}
