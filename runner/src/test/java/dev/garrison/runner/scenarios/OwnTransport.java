package dev.garrison.runner.scenarios;

import dev.garrison.cluster.FixedTimeout;
import dev.garrison.cluster.InProcessPool;
import dev.garrison.cluster.WorkerPool;
import dev.garrison.core.Arg;
import dev.garrison.core.Plugin;
import dev.garrison.runner.transport.Transport;
import dev.garrison.runner.transport.TransportRun;

/** A transport as somebody else might write it: known to nothing but its name. */
@Plugin(name = "own-transport", summary = "workers in this process, a few at a time")
public final class OwnTransport implements Transport {
  private final int threads;

  public OwnTransport(
      @Arg(name = "threads", value = "2", min = 1, help = "at a time") int threads) {
    this.threads = threads;
  }

  @Override
  public WorkerPool open(TransportRun run) {
    return new InProcessPool(
        run.registry(),
        run.experiment(),
        run.replica(),
        run.setup().workers(),
        run.setup().codec().codec(),
        threads,
        FixedTimeout.none());
  }
}
