/** Divides examples for training, validation and tests. Not API. */
package dev.garrison.experiments.internal.splits;
