/**
 * Data sets, partitions, models, and the TensorFlow graph that computes gradients and evaluations.
 * An experiment is a data set and a model; a model is a function of one flat parameter vector.
 * {@code Dataset} and the types that it needs are in the module {@code data}.
 */
package dev.garrison.experiments;
