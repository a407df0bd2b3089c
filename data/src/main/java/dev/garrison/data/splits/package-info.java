/**
 * Divides examples for training, validation and tests, and into the units that privacy samples. Not
 * an API.
 */
package dev.garrison.data.splits;
