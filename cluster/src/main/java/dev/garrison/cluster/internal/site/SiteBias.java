package dev.garrison.cluster.internal.site;

import com.google.common.base.Suppliers;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.internal.ProbabilityNote;
import dev.garrison.experiments.internal.calibration.BiasFit;
import dev.garrison.experiments.internal.calibration.BiasShift;
import dev.garrison.experiments.internal.calibration.OutputBias;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Undoes a task's class balancing at a site, by fitting each model's output bias. Not thread-safe.
 */
final class SiteBias {
  private final OfferedTask offer;
  private final Consent consent;
  private final Supplier<Replica> replica;
  private final int batchSize;
  private final Supplier<Optional<BiasFit>> fit;

  SiteBias(OfferedTask offer, Consent consent, Experiment training, Supplier<Replica> replica) {
    this.offer = offer;
    this.consent = consent;
    this.replica = replica;
    batchSize = training.evalBatchSize();
    fit =
        Suppliers.memoize(
            () ->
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

  /**
   * Returns the model whose scores the server gets. The fit makes them depend on the training
   * examples, so it is left out where that would evade a limit on updates.
   */
  ModelValues forServer(ModelValues model) {
    return consent.limitsUpdates() ? model : forHome(model);
  }

  /** Returns what the home's export says of its probabilities. */
  Optional<ProbabilityNote> note() {
    return fit.get().isPresent()
        ? Optional.of(ProbabilityNote.SITE_BIAS)
        : Optional.of(ProbabilityNote.BALANCED).filter(note -> offer.isBalanced());
  }
}
