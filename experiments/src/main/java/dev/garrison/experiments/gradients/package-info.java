/** Differentiates graphs, and corrects the gradients that TensorFlow gets wrong. Not API. */
package dev.garrison.experiments.gradients;
