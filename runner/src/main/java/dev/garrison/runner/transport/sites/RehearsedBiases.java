package dev.garrison.runner.transport.sites;

import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.calibration.BiasFit;
import dev.garrison.experiments.calibration.BiasShift;
import dev.garrison.experiments.calibration.OutputBias;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.config.RunConfig;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Fits the output bias of each rehearsed site, as a real site does at home. Thread-safe. */
public final class RehearsedBiases {
  private final Federated sites;
  private final Replica replica;
  private final List<BiasFit> fits;

  /**
   * Prepares the fits. There are none unless the run undoes its balancing, and has one joint model.
   */
  public RehearsedBiases(RunConfig config, Federated sites, Replica replica) {
    this.sites = sites;
    this.replica = replica;
    Optional<OutputBias> bias =
        config.balancing().isUndone() && !config.isEnsemble() && !sites.rehearsed().isEmpty()
            ? OutputBias.find(sites, replica)
            : Optional.empty();
    fits =
        bias.stream()
            .flatMap(
                found -> sites.rehearsed().stream().map(site -> new BiasFit(found, site.train())))
            .toList();
  }

  /** Returns whether the sites' models differ from the joint one. */
  public boolean areFitted() {
    return !fits.isEmpty();
  }

  /** Returns each site's model. */
  public RehearsedModels applyTo(Parameters joint) {
    List<BiasShift> shifts =
        areFitted()
            ? fits.stream().map(fit -> fit.of(replica, joint, sites.evalBatchSize())).toList()
            : Collections.nCopies(sites.rehearsed().size(), BiasShift.NONE);
    return new RehearsedModels(shifts.stream().map(shift -> shift.applyTo(joint)).toList());
  }
}
