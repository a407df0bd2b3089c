/** Rows in the memory of one of TensorFlow's devices, and the functions that run there. */
package dev.garrison.experiments.device;
