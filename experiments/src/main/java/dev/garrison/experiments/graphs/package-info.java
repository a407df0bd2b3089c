/** Building blocks of TensorFlow's graphs and tensors. */
package dev.garrison.experiments.graphs;
