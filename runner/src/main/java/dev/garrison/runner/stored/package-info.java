/** Reads a run's stored identity, and migrates that of an earlier release. */
package dev.garrison.runner.stored;
