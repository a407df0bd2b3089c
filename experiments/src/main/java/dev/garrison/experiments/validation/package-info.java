/** The examples and the losses by which a model is chosen: validation and cross-validation. */
package dev.garrison.experiments.validation;
