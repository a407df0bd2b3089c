package dev.garrison.experiments.traits;

import com.google.common.collect.ImmutableList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** A model that has weights but no graph, since only the sites have its code. */
public interface Graphless {
  /** Why nothing can be computed with it here. */
  String NO_GRAPH =
      "only the sites have this model's code; write its tensors with --export-dir, and load them there";

  /**
   * Writes its export into an empty folder.
   *
   * @param values the parameters, then the state
   */
  void write(Path dir, float[] values) throws IOException;

  /** The classes' names in the order of its outputs; empty if they are unknown. */
  default ImmutableList<String> labels() {
    return ImmutableList.of();
  }

  /** Whether a site with any other {@link #labels} is refused. */
  default boolean requiresLabels() {
    return false;
  }

  /** Its tensors' names in the order that the sites' code expects; empty if that is unknown. */
  default ImmutableList<String> order() {
    return ImmutableList.of();
  }

  /** Its tensors that do not travel. */
  default ImmutableList<KeptTensor> kept() {
    return ImmutableList.of();
  }

  /**
   * The same model, with the tensors that only its file froze as state; empty if none can travel.
   */
  default Optional<Graphless> unfrozen() {
    return Optional.empty();
  }
}
