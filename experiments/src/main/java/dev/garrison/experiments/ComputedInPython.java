package dev.garrison.experiments;

import dev.garrison.aggregators.python.PythonDevice;
import dev.garrison.core.Seed;
import dev.garrison.experiments.traits.Graphless;
import java.util.Map;
import java.util.Optional;

/** A model whose gradients and outputs come from the Python program that started this process. */
public interface ComputedInPython extends Graphless {
  /** Why no other process can compute with it. */
  String NOT_HERE =
      "only its Python program has this model's code; use the model that garrison.simulate returns";

  /** Whether a function of the user's trains this model in place of Garrison's local steps. */
  static boolean hasClient(Model model) {
    return model instanceof ComputedInPython python && python.hasClient();
  }

  /** Whether a function of the user's scores this model. */
  static boolean hasOwnScores(Model model) {
    return model instanceof ComputedInPython python && python.hasOwnScores();
  }

  /** Whether an evaluation needs the workers as they are at its step. */
  static boolean scoresWorkers(Model model) {
    return model instanceof ComputedInPython python && python.scoresWorkers();
  }

  /** Returns PyTorch's memory, if the rows are to stay there. */
  Optional<PythonDevice> device();

  /** Whether the program gave {@code client}. */
  boolean hasClient();

  /** Whether each honest worker's model is scored, with what its client remembers. */
  boolean scoresWorkers();

  /** Whether Python has further scores: those of {@code evaluate}, or of each worker. */
  boolean hasOwnScores();

  /** Whether it gives class scores or one value for each example, and not only a loss. */
  boolean hasOutputs();

  /** Whether its loss takes the parameters that a round of local steps began with. */
  boolean usesRoundStart();

  /** Returns whether its loss takes logits as the cross-entropy does, so that offsets suit it. */
  boolean takesOffsets();

  /** Returns the initial weights of a seed; empty if all seeds have those of the model's file. */
  Optional<float[]> drawWeights(Seed seed, int dimension);

  /** Returns a hash for each of the user's functions and objects, by its name in messages. */
  Map<String, String> codeHashes();
}
