package dev.garrison.tools.predict.internal;

import com.google.common.collect.Multimaps;
import dev.garrison.core.UserException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** Finds models whose own files show that one party could have influenced several of them. */
final class SharedTraining {
  private static final Logger LOG = LogManager.getLogger();

  private SharedTraining() {}

  /** Refuses what voids the certificate, and warns of what may. */
  static void check(List<Ballot> ballots) {
    for (Ballot ballot : ballots) {
      ModelClaims.Origin origin = ballot.claims().origin();
      if (origin.joint()) {
        throw new UserException(
            ballot.model()
                + ": several parties trained this model together, so a liar may have shaped it; give a model that one member trained alone");
      }
      for (Ballot other : ballots) {
        if (origin.start().equals(other.claims().origin().weights())) {
          throw refusal(ballot.model() + " started from the weights of " + other.model());
        }
      }
      if (!origin.start().isEmpty()) {
        LOG.warn(
            "{} started from another model; it counts as honest only if you trust that one",
            ballot.model());
      }
    }
    sharing(ballots, ModelClaims.Origin::weights)
        .map(names -> names + " are the same model")
        .or(
            () ->
                sharing(ballots, ModelClaims.Origin::data)
                    .map(names -> names + " were trained on the same examples"))
        .or(
            () ->
                sharing(ballots, ModelClaims.Origin::start)
                    .map(names -> names + " started from the same model"))
        .ifPresent(
            problem -> {
              throw refusal(problem);
            });
    sharing(ballots, ModelClaims.Origin::scaling)
        .ifPresent(
            names ->
                LOG.warn(
                    "{} scale their columns alike, so they share a table or a schema; the certificate holds only if no liar had a part in it",
                    names));
  }

  private static UserException refusal(String problem) {
    return new UserException(
        problem
            + ", which voids the certificate; give one model for each owner, trained alone on its own data");
  }

  /** The names of the first models that have a hash in common. */
  private static Optional<String> sharing(
      List<Ballot> ballots, Function<ModelClaims.Origin, String> hash) {
    return Multimaps.index(ballots, ballot -> hash.apply(ballot.claims().origin()))
        .asMap()
        .entrySet()
        .stream()
        .filter(group -> !group.getKey().isEmpty() && group.getValue().size() > 1)
        .map(
            group ->
                group.getValue().stream().map(Ballot::model).collect(Collectors.joining(" and ")))
        .findFirst();
  }
}
