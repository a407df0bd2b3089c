package dev.garrison.runner.trainers.parts;

import dev.garrison.runner.notes.Degradation;
import java.util.Optional;

/** A trainer that can make all its steps without doing its work. */
public interface Degradable {
  /** Why the steps made so far do not count as training, if they do not. */
  Optional<Degradation> degradation();
}
