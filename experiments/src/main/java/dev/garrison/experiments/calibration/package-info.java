/** Corrects the probabilities of a model that was trained on balanced classes. */
package dev.garrison.experiments.calibration;
