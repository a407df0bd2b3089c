/** Rewrites a model's graph so that a processor computes its gradient faster. */
package dev.garrison.experiments.tuning;
