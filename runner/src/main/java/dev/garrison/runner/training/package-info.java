/** A run from its configuration to its outcome: its folder, steps, records and checkpoints. */
package dev.garrison.runner.training;
