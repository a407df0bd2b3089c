package dev.garrison.results.suspects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.experiments.Evaluation;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.runner.outcome.Inequalities;
import dev.garrison.runner.stored.Identity;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SizeEvidenceTest {
  private static final String PYTHON = "{experiment: {name: tensors}}";

  private final List<ProposalStats> rows = new ArrayList<>();

  /** Adds eight windows, in which site 0 differs from four others of length 1. */
  private void windows(float norm, float cosine, float othersCosine, float influence) {
    for (int k = 0; k < 8; k++) {
      add(0, norm, norm, cosine, influence);
      for (int id = 1; id < 5; id++) {
        add(id, 1, 0.1f, othersCosine, 1);
      }
    }
  }

  private void add(int id, float norm, float distance, float cosine, float influence) {
    long first = 8L * (rows.size() / 5) + 1;
    rows.add(
        new ProposalStats(
            id, first, first + 7, 8, 0, 8, norm, norm, 1, distance, cosine, influence, influence));
  }

  private Optional<Concern> concern(String identity) {
    return MeasuredRun.findings(rows, Inequalities.of(Identity.parse(identity))).get(0).stream()
        .map(Finding::concern)
        .min(Comparator.naturalOrder());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "large, 20, 0.8, 0.8, 0,",
    "small, 0.05, 0.6, 0.8, 0,",
    "noisy, 4, 0.2, 0.8, 0,",
    "silent, 0, 0, 0.8, 0, UNUSUAL",
    "only noise, 10, 0, 0.8, 0, UNUSUAL",
    "large and averaged, 20, 1, 0.8, 1, UNUSUAL",
    "large with unknown influence, 20, 1, 0.8, NaN, UNUSUAL",
    "too much noise, 20, 0, 0.8, 0, OPPOSED_OR_OVERSIZED",
    "too long, 100, 0.9, 0.9, 0, OPPOSED_OR_OVERSIZED",
    "inverted, 10, -0.2, 0.3, 0, OPPOSED_OR_OVERSIZED",
    "inverted and averaged, 10, 1, -0.8, 1, OPPOSED_OR_OVERSIZED"
  })
  void judgesASteadySite(
      String name, float norm, float cosine, float others, float influence, Concern expected) {
    windows(norm, cosine, others, influence);
    assertEquals(Optional.ofNullable(expected), concern(PYTHON), name);
  }

  @ParameterizedTest
  @CsvSource({"50, 0.8, OPPOSED_OR_OVERSIZED", "10, -0.8, OPPOSED_OR_OVERSIZED", "0, 0, UNUSUAL"})
  void anHonestStartExcusesNoLaterChange(float norm, float cosine, Concern expected) {
    windows(10, 0.8f, 0.8f, 0);
    windows(norm, cosine, 0.8f, 0);
    assertEquals(Optional.of(expected), concern(PYTHON));
  }

  @Test
  void sizeExplainsNoLengthWhereAllSendMeans() {
    windows(10, 0.8f, 0.8f, 0);
    assertEquals(Optional.of(Concern.OPPOSED_OR_OVERSIZED), concern("{experiment: {name: sites}}"));
    assertEquals(
        Optional.empty(), concern("{experiment: {name: sites}, privacy: 'rate:0.1,noise:1'}"));
  }

  @Test
  void aWinsorizedProposalCannotDecideTheAggregate() {
    windows(10, 0.8f, 0.8f, 1);
    String run =
        "{experiment: {name: tensors}, pre-aggregators: [{name: winsorize, args: {}, class: dev.garrison.aggregators.Winsorize}], nb-decl-byz-workers: ";
    assertEquals(Optional.empty(), concern(run + "1}"));
    assertEquals(Optional.of(Concern.UNUSUAL), concern(run + "0}"));
  }

  @Test
  void norCanOneThatTheAnchoredRuleClamps() {
    windows(10, 0.8f, 0.8f, 1);
    String run =
        "{experiment: {name: tensors}, aggregator: {name: anchored, args: {clamp: %s}, class: dev.garrison.aggregators.Anchored}, nb-decl-byz-workers: 1}";
    assertEquals(Optional.empty(), concern(run.formatted(true)));
    assertEquals(Optional.of(Concern.UNUSUAL), concern(run.formatted(false)));
  }

  @Test
  void aShorterCopyOfTheAggregateIsNotUnusual() {
    windows(0.5f, 0.999f, 0.9999f, 0);
    assertEquals(Optional.empty(), concern("{}"));
  }

  @Test
  void aLowAccuracyOnFewRowsMayBeChance() {
    List<Participant> sites =
        Stream.of(0.6, 0.9, 0.9)
            .map(accuracy ->
                new Participant(
                    "site",
                    Optional.empty(),
                    new WorkerRow(Map.of()),
                    new BitSet(),
                    new BitSet(),
                    List.of(),
                    Optional.of(new Evaluation(1, OptionalDouble.of(accuracy)))))
            .toList();
    assertTrue(new ScoreEvidence(sites, site -> 0).about(sites.get(0), 10).isEmpty());
    assertTrue(new ScoreEvidence(sites, site -> 0).about(sites.get(0), 50).isPresent());
  }
}
