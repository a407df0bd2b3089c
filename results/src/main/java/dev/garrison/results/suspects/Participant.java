package dev.garrison.results.suspects;

import dev.garrison.experiments.Evaluation;
import dev.garrison.results.records.ProposalStats;
import dev.garrison.sites.federation.Tenure;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/**
 * A worker, or a site for as long as it held its seat.
 *
 * @param name a worker's id, or a site's name
 * @param tenure of a real site
 * @param counts its share of its row of {@code workers.csv}
 * @param missing the steps, from 0, at which it was missing
 * @param excluded the steps, from 0, at which its whole proposal was excluded
 * @param stats what it sent, in order
 * @param scores the model's latest scores on a site's own test examples
 */
public record Participant(
    String name,
    Optional<Tenure> tenure,
    WorkerRow counts,
    BitSet missing,
    BitSet excluded,
    List<ProposalStats> stats,
    Optional<Evaluation> scores) {
  /** Whether it is a site that has lost its seat. */
  public boolean isRevoked() {
    return tenure.filter(held -> held.until().isPresent()).isPresent();
  }
}
