package dev.garrison.runner.suspects;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ListMultimap;
import com.google.common.math.StatsAccumulator;
import com.google.common.primitives.Ints;
import dev.garrison.runner.records.internal.ProposalStats;
import dev.garrison.runner.suspects.UnequalFederation.Difference;
import dev.garrison.runner.training.Training;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Measures the manual's tables on sites of unequal size, in some 150 runs. */
@Tag("long")
@Tag("extras")
class UnequalSitesTest {
  /** The thresholds were chosen on lower seeds. */
  private static final int FIRST_SEED = 100;

  private static final int STEPS = 100;
  private static final String WINSORIZED = "caf --pre-aggregators winsorize";

  @TempDir private Path folder;
  private UnequalFederation federations;

  @BeforeEach
  void readSpambase() throws IOException {
    federations = new UnequalFederation(folder);
  }

  private String command(Difference difference, int draw, String defence) throws IOException {
    return federations.draw(difference, FIRST_SEED + draw) + " --aggregator " + defence;
  }

  private ListMultimap<Integer, Finding> findings(String command) throws IOException {
    List<ProposalStats> rows = MeasuredRun.record(folder, command, STEPS).rows();
    return MeasuredRun.findings(
        rows,
        new Inequality(
            true,
            command.contains("--site-training"),
            command.contains("winsorize") || command.contains("trimmed-mean")));
  }

  private static void assertInManual(String row) throws IOException {
    System.out.println(row);
    assertTrue(Files.readAllLines(Path.of("../docs/scores.md")).contains(row), row);
  }

  @ParameterizedTest
  @ValueSource(strings = {"caf", WINSORIZED})
  void honestFederationsHaveNoFaultySite(String defence) throws IOException {
    int unusual = 0;
    for (Difference difference : Difference.values()) {
      for (int draw = 0; draw < 8; draw++) {
        String command = command(difference, draw, defence);
        ListMultimap<Integer, Finding> found = findings(command);
        assertTrue(MeasuredRun.faulty(found).isEmpty(), () -> command + ": " + found);
        unusual += found.isEmpty() ? 0 : 1;
      }
    }
    assertInManual("| `%s` | 0 | %s |".formatted(defence, unusual));
  }

  @ParameterizedTest
  @ValueSource(strings = {"blind-inversion,factor:100", "blind-inversion", "label-flip"})
  void theLargestSiteIsFoundWhenItAttacks(String attack) throws IOException {
    assertRates(attack, " --nb-local-byz-workers 1 --local-attack-ids 0 --local-attack " + attack);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"shrink | ''", "rewind | ''", "hidden-backdoor | ,columns:(x3=20),target:0"})
  void steeredAttacksHaveTheManualsRates(String attack, String arguments) throws IOException {
    assertRates(
        attack, " --nb-real-byz-workers 1 --byzantine-ids 0 --attack " + attack + arguments);
  }

  private void assertRates(String attack, String options) throws IOException {
    int[] counts = new int[3];
    for (Difference difference : List.of(Difference.ONE_EPOCH, Difference.PRIVACY_NOISE)) {
      for (int draw = 0; draw < 3; draw++) {
        ListMultimap<Integer, Finding> found =
            findings(command(difference, draw, WINSORIZED) + options);
        counts[MeasuredRun.faulty(found).contains(0) ? 0 : found.containsKey(0) ? 1 : 2]++;
      }
    }
    assertInManual("| `%s` | %s |".formatted(attack, Ints.join(" | ", counts)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"caf", WINSORIZED, "trimmed-mean"})
  void remediesRestoreInfluence(String defence) throws IOException {
    assertInManual(
        "| `%s` | %s | %s | %s |"
            .formatted(
                defence,
                cell(Difference.ONE_EPOCH, defence, false),
                cell(Difference.ONE_EPOCH, defence, true),
                cell(Difference.PRIVACY_NOISE, defence, false)));
  }

  private String cell(Difference difference, String defence, boolean equalSteps)
      throws IOException {
    StatsAccumulator influence = new StatsAccumulator();
    StatsAccumulator accuracy = new StatsAccumulator();
    for (int draw = 0; draw < 3; draw++) {
      String command = command(difference, draw, defence);
      if (equalSteps) {
        command =
            command
                .replace(" --site-training epochs:1", "")
                .replace("--local-steps 1", "--local-steps 5");
      }
      influence.add(
          MeasuredRun.record(folder, command, STEPS).rows().stream()
              .filter(row -> row.worker() == 0)
              .reduce(ProposalStats::plus)
              .orElseThrow()
              .influence());
      accuracy.add(
          Training.run(
                  MeasuredRun.config(
                      command + " --evaluation-delta -1 --no-progress --max-step " + STEPS))
              .evaluation()
              .accuracy()
              .orElseThrow());
    }
    return String.format(Locale.ROOT, "%.1f / %.0f%%", influence.mean(), 100 * accuracy.mean());
  }
}
