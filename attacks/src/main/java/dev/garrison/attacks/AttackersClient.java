package dev.garrison.attacks;

import dev.garrison.aggregators.python.ClientMemory;
import dev.garrison.aggregators.space.Row;
import dev.garrison.core.Batch;
import java.util.function.Consumer;

/** A {@link KnownModel} whose colluders can train with a Python program's hostile client. */
public interface AttackersClient {
  /**
   * Writes the change of the model that this client makes in one round of a colluder.
   *
   * @param poison changes the worker's examples, which come in a random order
   * @param memory the worker's, which the round changes
   */
  void train(int worker, Consumer<Batch> poison, ClientMemory memory, Row out);
}
