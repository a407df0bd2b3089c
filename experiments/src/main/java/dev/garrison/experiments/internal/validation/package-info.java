/** The examples and the loss by which a run chooses its best model. */
package dev.garrison.experiments.internal.validation;
