/** Fits the recommended defence to a run that gives f and names no rule. */
package dev.garrison.runner.recommendation;
