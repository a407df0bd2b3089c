package dev.garrison.sites.member;

import com.google.common.base.Suppliers;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.text.Phrases;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.calibration.BiasFit;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.experiments.calibration.OutputBias;
import dev.garrison.experiments.schema.Label;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Undoes a task's class balancing at a site, by fitting each model's output bias. Not thread-safe.
 */
final class SiteBias {
  private static final int MAX_NAMES = 10;

  private final OfferedTask offer;

  private final Supplier<Replica> replica;
  private final int batchSize;
  private final Experiment training;
  private final Supplier<Optional<BiasFit>> fit;

  SiteBias(OfferedTask offer, Consent consent, Experiment training, Supplier<Replica> replica) {
    this.offer = offer;

    this.replica = replica;
    this.training = training;
    batchSize = training.evalBatchSize();
    fit =
        Suppliers.memoize(() ->
            offer.fitsBias() && consent.budget().isEmpty()
                ? OutputBias.find(training, replica.get())
                    .map(bias -> new BiasFit(bias, training.train()))
                : Optional.empty());
  }

  /** Returns the model that the home keeps. */
  ModelValues forHome(ModelValues model) {
    if (fit.get().isEmpty()) {
      return model;
    }
    try (Parameters tensors = model.tensors()) {
      BiasShift shift = fit.get().orElseThrow().of(replica.get(), tensors, batchSize);
      return new ModelValues(model.step(), shift.addedTo(model.parameters()), model.state());
    }
  }

  /** Returns whether the home's model differs from the server's. */
  boolean isFitted() {
    return fit.get().isPresent();
  }

  /** Returns a line for the member on the classes that were not fitted to their shares, if any. */
  Optional<String> describeSparedClasses(ModelValues model) {
    if (!isFitted() || !(training.schema().label() instanceof Label.Classes classes)) {
      return Optional.empty();
    }
    List<Integer> spared;
    try (Parameters tensors = model.tensors()) {
      spared = fit.get().orElseThrow().sparedClasses(replica.get(), tensors, batchSize);
    }
    if (spared.isEmpty()) {
      return Optional.empty();
    }
    String names =
        Phrases.firstFew(
            spared, MAX_NAMES, k -> '"' + PeerText.clean(classes.names().get(k)) + '"');
    return Optional.of(
        "this site has few or no training examples of %s; so that the model still finds such a class, its probability stays above its share here; garrison site report --personal chooses a model for this site's own mix"
            .formatted(names));
  }

  /** Returns a line for the member on the class that the fit costs most, if it costs any. */
  Optional<String> describeCost(ModelValues model) {
    if (!isFitted() || !(training.schema().label() instanceof Label.Classes classes)) {
      return Optional.empty();
    }
    try (Parameters tensors = model.tensors()) {
      return fit.get()
          .orElseThrow()
          .greatestCost(replica.get(), tensors, batchSize)
          .map(cost ->
              "this site's own bias costs \"%s\" most: the model finds %d of %d training examples, and %d with garrison predict --joint"
                  .formatted(
                      PeerText.clean(classes.names().get(cost.label())),
                      cost.foundAfter(),
                      cost.examples(),
                      cost.foundBefore()));
    }
  }

  /** Returns what the home's export says of its probabilities. */
  Optional<ProbabilityNote> note() {
    return isFitted()
        ? Optional.of(ProbabilityNote.SITE_BIAS)
        : Optional.of(ProbabilityNote.BALANCED).filter(note -> offer.isBalanced());
  }
}
