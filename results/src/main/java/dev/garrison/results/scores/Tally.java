package dev.garrison.results.scores;

import dev.garrison.experiments.Evaluation;

/** Collects a model's outputs during one evaluation. One thread at a time. */
interface Tally {
  /** Adds a batch: for each target, a logit per class or one real value. Keeps neither array. */
  void add(float[] targets, float[] outputs);

  /** The scores, once all examples are added. */
  Scores scores(Evaluation evaluation);
}
