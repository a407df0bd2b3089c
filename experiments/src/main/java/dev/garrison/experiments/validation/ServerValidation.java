package dev.garrison.experiments.validation;

import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import java.util.Optional;

/** An experiment whose server holds no training examples out, but may have a validation file. */
public interface ServerValidation {
  /** The examples of that file, if the user has named one. */
  Optional<Dataset> serverValidation();

  /** The same for any experiment. */
  static Optional<Dataset> of(Experiment experiment) {
    return experiment instanceof ServerValidation server
        ? server.serverValidation()
        : Optional.empty();
  }
}
