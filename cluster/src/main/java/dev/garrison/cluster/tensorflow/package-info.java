/**
 * Workers whose gradients stock TensorFlow servers compute. Data, momentum and local attacks stay
 * in this process.
 */
package dev.garrison.cluster.tensorflow;
