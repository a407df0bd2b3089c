package dev.garrison.experiments.sites;

import com.google.common.collect.ImmutableList;
import dev.garrison.data.splits.ValidationDraw;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.datasets.Split;
import java.util.Optional;

/** An experiment whose training examples belong to sites. */
public interface Federated extends Experiment {
  /** What a site needs to build the model; empty if each brings its own code. */
  default Optional<SiteRecipe> recipe() {
    return Optional.empty();
  }

  /** The server's own examples, if it has any. Their test part is {@link #test}. */
  default Optional<Split> serverData() {
    return Optional.empty();
  }

  /** Each rehearsed site's validation examples, which it does not train on; empty without any. */
  default ImmutableList<Dataset> heldOut() {
    return ImmutableList.of();
  }

  /** The examples of {@link #heldOut} together. */
  default Optional<Dataset> validation() {
    return heldOut().isEmpty() ? Optional.empty() : Optional.of(new JoinedExamples(heldOut()));
  }

  /** Each site's examples, if this process rehearses the federation. */
  default ImmutableList<Split> rehearsed() {
    return ImmutableList.of();
  }

  /** The share of its training examples that each site holds out for validation. */
  default double validationShare() {
    return 0;
  }

  /** How each site draws that share. */
  default ValidationDraw validationDraw() {
    return ValidationDraw.BY_CLASS;
  }
}
