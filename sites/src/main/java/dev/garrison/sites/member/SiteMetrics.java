package dev.garrison.sites.member;

import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import java.util.Map;

/** Computes the scores of the feature metrics, whose code is in a module above this one. */
@FunctionalInterface
public interface SiteMetrics {
  /** Those of {@code auc} and {@code balanced-accuracy} that the test examples allow. */
  Map<String, Double> of(Experiment experiment, Replica replica, Parameters model);
}
