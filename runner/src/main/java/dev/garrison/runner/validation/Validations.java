package dev.garrison.runner.validation;

import com.google.common.collect.Streams;
import dev.garrison.core.UserException;
import dev.garrison.data.sources.SourceAudit;
import dev.garrison.data.sources.SourceFinding;
import dev.garrison.data.sources.SourcePacking;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.ExampleAccess;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.RowSources;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.experiments.validation.ServerValidation;
import dev.garrison.experiments.validation.ValidationSet;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.trainers.parts.ClassBalance;
import dev.garrison.runner.transport.sites.SiteTransport;
import dev.garrison.sites.federation.SiteLoss;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds where a run validates. */
public final class Validations {
  private Validations() {}

  /** Empty if the run chooses no model. Refuses the options if it has no validation examples. */
  public static Optional<Validation> of(TrainerParts parts, Trainer trainer) {
    if (!parts.config().selection().isOn()) {
      return Optional.empty();
    } else if (parts.config().sitesValidate(parts.experiment())) {
      return Optional.of(
          new MedianChange(
              parts.transport() instanceof SiteTransport real
                  ? real::validationLosses
                  : losses(parts, ((Federated) parts.experiment()).heldOut()),
              parts.config().population().declared(),
              parts.notes(),
              "sites"));
    }
    if (SourceAudit.appliesTo(parts.experiment().train())) {
      Optional<Dataset> held =
          parts.experiment().partition().holdsOut()
              ? trainer.assignments().unused(parts.experiment().train())
              : ServerValidation.of(parts.experiment())
                  .filter(rows -> rows.rowSources().isPresent());
      if (held.isPresent()) {
        return Optional.of(bySource(parts, held.get()));
      }
    }
    ValidationLoss loss = ValidationLoss.of(parts, trainer).orElseThrow(() -> lack(parts));
    return Optional.of(new LowestLoss(loss, loss.description(), loss.warning()));
  }

  /** Refuses a run that chooses a model and has no source of validation examples. */
  public static void check(TrainerParts parts) {

    Experiment data = parts.experiment();

    if (parts.config().selection().isOn()
        && !parts.config().sitesValidate(data)
        && !data.partition().holdsOut()
        && ServerValidation.of(data).isEmpty()) {
      throw lack(parts);
    }
  }

  private static UserException lack(TrainerParts parts) {
    return parts
        .config()
        .selection()
        .option()
        .refusal("needs validation examples")
        .withRemedy(remedy(parts));
  }

  /** Packs the validation rows like the training rows, so that f sources have at most f votes. */
  private static Validation bySource(TrainerParts parts, Dataset held) {
    int groups =
        Math.min(parts.config().population().workers(), held.rowSources().orElseThrow().count());
    RowSources sources = held.rowSources().orElseThrow();
    Set<String> suspects =
        SourceAudit.of(parts.experiment().train()).findings().stream()
            .filter(SourceFinding::setApart)
            .map(SourceFinding::name)
            .collect(Collectors.toSet());
    int[] packing =
        SourcePacking.bySize(
            sources.sizes(), source -> suspects.contains(sources.names().get(source)), groups);
    List<Dataset> sets = Stream.of(sources.rowsByGroup(packing, groups)).map(held::subset).toList();
    return new MedianChange(
        losses(parts, sets),
        parts.config().population().declared(),
        parts.notes(),
        "groups of sources");
  }

  private static MedianChange.Losses losses(TrainerParts parts, List<Dataset> heldOut) {
    List<ValidationSet> sets =
        heldOut.stream()
            .map(examples -> new ValidationSet(examples, ClassBalance.inModel(parts)))
            .toList();
    int batchSize = parts.experiment().evalBatchSize();
    return (step, model) ->
        Streams.mapWithIndex(
                sets.stream(),
                (set, seat) ->
                    new SiteLoss((int) seat, set, set.loss(parts.replica(), model, batchSize)))
            .toList();
  }

  private static String remedy(TrainerParts parts) {
    if (!(parts.experiment() instanceof Federated sites)) {
      return parts.experiment().train().access() == ExampleAccess.STREAMED
          ? "give shards the argument validation-file:FILE"
          : "give --validation-share 0.1";
    } else if (parts.config().isPrivate()) {
      return "the sites of a private run send no scores, so "
          + (sites.recipe().isPresent() ? "give the server --validation-data" : "leave it out");
    }
    return "have the sites hold some out with --validation-share 0.2, or give the server --validation-data";
  }
}
