/** Reads the array files of NumPy. Not an API. */
package dev.garrison.experiments.npz;
