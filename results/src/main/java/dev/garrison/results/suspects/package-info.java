/** Finds the workers and sites that stand out, from a run's records. Not API. */
package dev.garrison.results.suspects;
