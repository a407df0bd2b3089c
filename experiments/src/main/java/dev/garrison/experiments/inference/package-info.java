/** Runs a trained model without its code or its data. Not a supported API. */
package dev.garrison.experiments.inference;
