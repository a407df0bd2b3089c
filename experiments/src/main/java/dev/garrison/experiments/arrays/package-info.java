/** Splits and scales the examples that a Java program supplies. Not API. */
package dev.garrison.experiments.arrays;
