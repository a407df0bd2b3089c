package dev.garrison.sites.member;

import dev.garrison.core.Seed;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;

/** The model that a site has chosen for itself. Immutable. */
public final class PersonalModel {
  /** Where it comes from. */
  enum Kind {
    JOINT,
    FINE_TUNED,
    ALONE
  }

  final Kind kind;
  final ModelValues values;
  private final String description;

  PersonalModel(Kind kind, ModelValues values, String description) {
    this.kind = kind;
    this.values = values;
    this.description = description;
  }

  /**
   * Makes the choice of a rehearsed site, as a real one would.
   *
   * @param train the site's training examples
   * @param gradients how many the run asked of each site
   * @param seed of the run
   */
  public static PersonalModel choose(
      Replica replica,
      Experiment experiment,
      Dataset train,
      Parameters joint,
      long gradients,
      Seed seed) {
    float[] parameters = new float[replica.dimension()];
    float[] state = new float[replica.stateSize()];
    joint.copyTo(parameters);
    joint.state().ifPresent(some -> some.copyTo(state));
    return new PersonalSearch(replica, experiment, gradients, seed, () -> false)
        .choose(train, new ModelValues(0, parameters, state));
  }

  /** A copy for TensorFlow, which the caller closes. */
  public Parameters tensors() {
    return values.tensors();
  }

  /** Says how it was made. */
  public String description() {
    return description;
  }
}
