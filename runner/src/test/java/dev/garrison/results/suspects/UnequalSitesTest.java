package dev.garrison.results.suspects;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ListMultimap;
import com.google.common.primitives.Ints;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.results.suspects.UnequalFederation.Difference;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures the manual's figures on sites of unequal size, in 76 runs with the recommended defence.
 */
@Tag("long")
@Tag("extras")
class UnequalSitesTest {
  /** The thresholds were chosen on lower seeds. */
  private static final int FIRST_SEED = 100;

  private static final int STEPS = 100;

  @TempDir private Path folder;
  private UnequalFederation federations;

  @BeforeEach
  void readSpambase() throws IOException {
    federations = new UnequalFederation(folder);
  }

  private String command(Difference difference, int draw) throws IOException {
    return federations.draw(difference, FIRST_SEED + draw) + " --max-step " + STEPS;
  }

  private ListMultimap<Integer, Finding> findings(String command) throws IOException {
    List<ProposalStats> rows = MeasuredRun.record(folder, command, STEPS).rows();
    return MeasuredRun.findings(
        rows, new Inequality(true, command.contains("--site-training"), true));
  }

  private static void assertInManual(String row) throws IOException {
    System.out.println(row);
    assertTrue(Files.readAllLines(Path.of("../docs/results.md")).contains(row), row);
  }

  @Test
  void honestFederationsHaveNoFaultySite() throws IOException {
    int unusual = 0;
    for (Difference difference : Difference.values()) {
      for (int draw = 0; draw < 8; draw++) {
        String command = command(difference, draw);
        ListMultimap<Integer, Finding> found = findings(command);
        assertTrue(MeasuredRun.faulty(found).isEmpty(), () -> command + ": " + found);
        unusual += found.isEmpty() ? 0 : 1;
      }
    }
    assertInManual(
        "No site of these federations looks faulty, and %s of the 40 have an unusual site."
            .formatted(unusual));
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
        ListMultimap<Integer, Finding> found = findings(command(difference, draw) + options);
        counts[MeasuredRun.faulty(found).contains(0) ? 0 : found.containsKey(0) ? 1 : 2]++;
      }
    }
    assertInManual("| `%s` | %s |".formatted(attack, Ints.join(" | ", counts)));
  }
}
