package dev.garrison.runner.transport.sites;

import dev.garrison.cluster.WorkerPool;
import dev.garrison.core.Plugin;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.notes.RunNotes;
import dev.garrison.runner.options.Feature;
import dev.garrison.runner.options.HostFlags;
import dev.garrison.runner.options.Supports;
import dev.garrison.runner.transport.Evaluator;
import dev.garrison.runner.transport.InProcess;
import dev.garrison.runner.transport.Transport;
import dev.garrison.runner.transport.TransportRun;

/** Runs a federation's sites in this process. */
@Plugin(name = "rehearsal", summary = "the sites of --site-data, in this process")
@Supports({Feature.BUFFERING, Feature.PRIVACY})
public final class Rehearsal implements Transport {
  private final InProcess workers;
  private final RunConfig config;
  private RunNotes notes = new RunNotes();

  /** Refuses a run that has a cluster. */
  public Rehearsal(RunConfig config) {
    workers = new InProcess(config);
    this.config = config;
  }

  @Override
  public WorkerPool open(TransportRun run) {
    if (!(run.experiment() instanceof Federated sites) || sites.rehearsed().isEmpty()) {
      throw HostFlags.SITES.refusal(
          "missing; name the federation's folder, or rehearse with --schema and --site-data");
    }
    if (!config.isPrivate()) {
      SiteSizes.note(
          sites.rehearsed().stream().mapToLong(site -> site.train().size()),
          SiteSizes.overruled(run.registry(), config),
          notes);
    }
    return workers.open(run);
  }

  @Override
  public void reportTo(RunNotes notes) {
    this.notes = notes;
  }

  @Override
  public Evaluator evaluator(TransportRun run, Evaluator here) {
    Federated sites = (Federated) run.experiment();
    if (sites.serverData().isPresent()) {
      return here;
    }
    return (step, model) ->
        MedianScores.of(
            sites.rehearsed().stream()
                .map(site -> run.replica().evaluate(model, site.test(), sites.evalBatchSize()))
                .toList(),
            config.population().declared());
  }

  @Override
  public int lanes() {
    return workers.lanes();
  }
}
