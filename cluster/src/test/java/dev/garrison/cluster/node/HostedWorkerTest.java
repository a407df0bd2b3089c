package dev.garrison.cluster.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSet;
import com.google.common.util.concurrent.MoreExecutors;
import dev.garrison.cluster.ComputeSlots;
import dev.garrison.cluster.LocalWork;
import dev.garrison.cluster.LogicalWorker;
import dev.garrison.cluster.LogicalWorkers;
import dev.garrison.cluster.TestRuns;
import dev.garrison.cluster.WatchedExamples;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.codec.Float32;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Seed;
import dev.garrison.experiments.ChangedExperiment;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostedWorkerTest {
  private final ScheduledExecutorService later = Executors.newSingleThreadScheduledExecutor();

  /** An r for each example that is read, and an s for each frame that is sent. */
  private final StringBuilder events = new StringBuilder();

  private final Experiment toy =
      new ChangedExperiment(TestRuns.experiment()) {
        @Override
        public Dataset train() {
          return new WatchedExamples(super.train(), () -> events.append('r'));
        }
      };

  private final Outbox.Line<ToServer> line =
      new Outbox.Line<>() {
        @Override
        public boolean isReady() {
          return true;
        }

        @Override
        public void send(Frame<ToServer> frame) {
          events.append('s');
        }
      };

  @AfterEach
  void close() {
    later.shutdownNow();
  }

  @Test
  void readsItsNextBatchAfterItHasAnsweredAndNotAgain() {
    WorkerSettings settings =
        new WorkerSettings(
            1, ImmutableSet.of(), ImmutableSet.of(), Optional.empty(), 0, new Seed(1));
    try (PluginRegistry registry = TestRuns.registry();
        Replica replica = new Replica(toy.model(), toy.train().shape(), ReplicaOptions.defaults());
        ComputeSlots slots = new ComputeSlots(1, replica, toy, new Float32());
        LogicalWorker logical =
            LogicalWorkers.build(registry, toy, settings, replica.dimension(), id -> true).get(0);
        HostedWorker worker =
            new HostedWorker(
                logical,
                new Float32(),
                replica.dimension(),
                new Outbox<>(line),
                MoreExecutors.newDirectExecutorService(),
                slots,
                later,
                Optional.empty())) {
      for (int step = 0; step < 2; step++) {
        worker.ask(step, LocalWork.GRADIENT, Parameters.copyOf(new float[replica.dimension()]));
        events.append('|');
      }
    }
    assertEquals("rrrrsrrrr|srrrr|", events.toString().replaceAll("s+", "s"));
  }
}
