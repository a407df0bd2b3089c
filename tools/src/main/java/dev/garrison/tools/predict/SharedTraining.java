package dev.garrison.tools.predict;

import com.google.common.collect.Multimaps;
import dev.garrison.core.UserException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Finds models whose own files show that one party could have influenced several of them. */
final class SharedTraining {
  private static final Logger LOG = LogManager.getLogger();

  private SharedTraining() {}

  /** Why a model's own files rule it out. Anybody can write that, so it must not end the vote. */
  static Optional<String> misfit(Ballot ballot) {
    return ballot.claims().origin().joint()
        ? Optional.of(
            "several parties trained it together, so a liar may have shaped it; give a model that one member trained alone")
        : Optional.empty();
  }

  /**
   * Refuses what voids the certificate, and warns of what may.
   *
   * @param allowed only warn. The files cannot tell one owner with two votes from a liar who copied
   *     another's, nor which is the copy, and dropping either could cost an honest vote.
   */
  static void check(List<Ballot> ballots, boolean allowed) {
    // A liar can link to files that it has never seen, so a linked model gets only the warning.
    List<Ballot> unlinked =
        ballots.stream().filter(ballot -> ballot.claims().externalFiles().isEmpty()).toList();
    // It can also hand over the public model that several others started from.
    List<String> starts = ballots.stream().map(ballot -> ballot.claims().origin().start()).toList();
    List<String> refused = problems(unlinked, start -> Collections.frequency(starts, start) == 1);
    if (!allowed && !refused.isEmpty()) {
      throw new UserException(
          refused.get(0)
              + ", which voids the certificate; give one model for each owner, trained alone on its own data. If you did, and a liar copied from another, add --allow-shared");
    }
    for (String problem : problems(ballots, start -> true)) {
      LOG.warn(
          "{}; the certificate holds only if --f counts each of them that a liar has shaped",
          problem);
    }
    for (Ballot ballot : ballots) {
      if (!ballot.claims().origin().start().isEmpty()) {
        LOG.warn(
            "{} started from another model; it counts as honest only if you trust that one",
            ballot.model());
      }
    }
    sharing(ballots, ModelClaims.Origin::scaling)
        .forEach(names ->
            LOG.warn(
                "{} scale their columns alike, so they share a table or a schema; the certificate holds only if no liar had a part in it",
                names));
  }

  private static List<String> problems(List<Ballot> ballots, Predicate<String> comparedStart) {
    List<String> problems = new ArrayList<>();
    sharing(ballots, ModelClaims.Origin::weights)
        .forEach(names -> problems.add(names + " are the same model"));
    sharing(ballots, ModelClaims.Origin::data)
        .forEach(names -> problems.add(names + " were trained on the same examples"));
    for (Ballot ballot : ballots) {
      for (Ballot other : ballots) {
        if (!other.equals(ballot)
            && ballot.claims().origin().start().equals(other.claims().origin().weights())
            && comparedStart.test(ballot.claims().origin().start())) {
          problems.add(ballot.model() + " started from the weights of " + other.model());
        }
      }
    }
    return problems;
  }

  /** The names in each group of models that have a hash in common. */
  private static Stream<String> sharing(
      List<Ballot> ballots, Function<ModelClaims.Origin, String> hash) {
    return Multimaps.index(ballots, ballot -> hash.apply(ballot.claims().origin()))
        .asMap()
        .entrySet()
        .stream()
        .filter(group -> !group.getKey().isEmpty() && group.getValue().size() > 1)
        .map(group ->
            group.getValue().stream().map(Ballot::model).collect(Collectors.joining(" and ")));
  }
}
