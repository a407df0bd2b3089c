/** Reads the trained model of a run folder or an export. Not a supported API. */
package dev.garrison.runner.weights;
