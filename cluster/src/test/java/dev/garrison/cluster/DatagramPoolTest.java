package dev.garrison.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.remote.RemotePool;
import dev.garrison.cluster.udp.MissingValues;
import dev.garrison.cluster.udp.UdpOptions;
import dev.garrison.experiments.Experiment;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Proposals of all workers but the last as datagrams; nothing is lost on the loopback interface.
 */
@Tag("gate")
class DatagramPoolTest extends WorkerPoolContract {
  private static final UdpOptions OPTIONS = new UdpOptions(WORKERS - 1, 0, MissingValues.NAN);

  private final TestNodes nodes = new TestNodes(2, Optional.empty());

  @AfterEach
  void close() {
    nodes.close();
  }

  @Override
  protected WorkerPool open(Experiment experiment, WorkerSettings settings, ChosenCodec codec) {
    return pool(experiment, settings, codec);
  }

  private RemotePool pool(Experiment experiment, WorkerSettings settings) {
    return pool(experiment, settings, ChosenCodec.FLOAT32);
  }

  private RemotePool pool(Experiment experiment, WorkerSettings settings, ChosenCodec codec) {
    return nodes.pool(
        experiment,
        settings,
        codec,
        new FixedTimeout(TestRuns.LONG),
        1,
        0,
        Optional.of(OPTIONS),
        () -> false);
  }

  @Test
  void everyDatagramIsCounted() {
    try (RemotePool pool = pool(new ToyExperiment(), settings(0))) {
      rows(pool, 0);
      rows(pool, 1);
      WorkerCounts datagrams = new WorkerCounts(2, 0, 0, 0, 2, 0);
      WorkerCounts stream = new WorkerCounts(2, 0, 0, 0);
      assertEquals(List.of(datagrams, datagrams, datagrams, datagrams, stream), pool.counts());
    }
  }

  @Test
  void datagramsThatAreAllLostAreCountedToo() {
    try (FakeNode node =
            new FakeNode((line, message) -> {
              if (message.hasOpen()) {
                line.ready();
              }
              message
                  .getStep()
                  .getWorkersList()
                  .forEach(worker -> line.answered(worker, 0, worker == 0));
            });
        RemotePool pool =
            TestRuns.pool(
                ImmutableList.of(node.address(TestNodes.slot(0))),
                Optional.empty(),
                new ToyExperiment(),
                settings(0),
                ChosenCodec.FLOAT32,
                new FixedTimeout(TestRuns.LONG),
                1,
                0,
                Optional.of(OPTIONS),
                () -> false)) {
      rows(pool, 0);
      assertEquals(
          List.of(new WorkerCounts(0, 0, 1, 0, 1, 1), new WorkerCounts(0, 0, 1, 0)),
          pool.counts().subList(0, 2));
    }
  }
}
