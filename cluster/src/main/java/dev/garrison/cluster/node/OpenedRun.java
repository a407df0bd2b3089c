package dev.garrison.cluster.node;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.ByteSource;
import com.google.common.primitives.ImmutableDoubleArray;
import com.google.common.primitives.ImmutableIntArray;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.SharedSetup;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.update.StageMessages;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.PluginMessages;
import dev.garrison.cluster.wire.proto.Datagrams;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.experiments.OneDnn;
import dev.garrison.experiments.ReplicaOptions;
import java.util.List;
import java.util.Optional;

/**
 * The run that a parameter server opens on a node, with valid settings.
 *
 * @param session 16 bytes
 * @param generation from 1 on
 * @param experiment to be built from this installation
 * @param replica how gradients are computed
 * @param probe whether the server wants the hash of a fixed gradient
 * @param workers what all workers of the run have in common
 * @param hosted ids of the workers hosted here
 * @param dimension number of parameters d
 * @param stateSize number of the model's running averages
 * @param update the stages of the workers' updates
 * @param keeps whether this node keeps the parameters, so that it can be sent changes
 * @param setup what must be the same here and at the parameter server
 * @param datagrams how proposals are sent as datagrams; empty if none are
 */
record OpenedRun(
    ByteString session,
    int generation,
    PluginSpec experiment,
    ReplicaOptions replica,
    OneDnn oneDnn,
    boolean probe,
    WorkerSettings workers,
    ImmutableSet<Integer> hosted,
    int dimension,
    int stateSize,
    UpdateSpec update,
    boolean keeps,
    SharedSetup setup,
    Optional<DatagramPlan> datagrams) {
  private static final int SESSION_BYTES = 16;
  private static final int KEY_BYTES = 32;
  private static final int PORTS = 1 << 16;

  /**
   * How proposals are sent as datagrams.
   *
   * @param workers whose proposals are sent this way
   * @param port at the parameter server
   * @param key 32 bytes
   * @param node number of this node at the parameter server
   * @param rate bytes per second, 0 for no limit
   * @param size largest datagram, in bytes
   */
  record DatagramPlan(
      ImmutableSet<Integer> workers, int port, ByteString key, int node, long rate, int size) {
    DatagramPlan {
      if (port < 1 || port >= PORTS) {
        throw new IllegalArgumentException("datagrams: expected a port, got " + port);
      }
      if (key.size() != KEY_BYTES) {
        throw new IllegalArgumentException(
            "datagrams: expected a key of %d bytes, got %d".formatted(KEY_BYTES, key.size()));
      }
      if (rate < 0) {
        throw new IllegalArgumentException("datagrams: expected a rate, got " + rate);
      }
    }

    static DatagramPlan of(Open open) {
      Datagrams datagrams = open.getDatagrams();
      return new DatagramPlan(
          ids("datagrams", datagrams.getWorkersList(), open),
          datagrams.getPort(),
          datagrams.getKey(),
          datagrams.getNode(),
          datagrams.getRate(),
          datagrams.getSize());
    }

    /** Without the key. */
    @Override
    public String toString() {
      return "datagrams of workers " + workers;
    }
  }

  /**
   * Reads and checks the message that opens a run.
   *
   * @param modelFile contents of the file that the model comes from; of length 0 if there is none
   * @throws UserException if the protocol version differs or a value is invalid
   */
  static OpenedRun of(Open open, ByteString modelFile) {
    if (open.getProtocol() != NodeMethod.PROTOCOL) {
      throw new UserException(
          "speaks protocol %d, the parameter server %d"
              .formatted(NodeMethod.PROTOCOL, open.getProtocol()));
    }
    try {
      UpdateSpec update = StageMessages.read(open);
      return new OpenedRun(
          open.getSession(),
          open.getGeneration(),
          PluginMessages.read(open.getExperiment()),
          new ReplicaOptions(open.getWorkerThreads(), open.getUseGpu(), open.getL1(), open.getL2()),
          open.getOnednnAuto()
              ? OneDnn.AUTO
              : open.getLargeTiles() ? OneDnn.LARGE_TILES : OneDnn.ALWAYS,
          open.getProbe(),
          new WorkerSettings(
              open.getWorkerCount(),
              ids("silent", open.getSilentList(), open),
              ids("attacked", open.getAttackedList(), open),
              open.hasLocalAttack()
                  ? Optional.of(PluginMessages.read(open.getLocalAttack()))
                  : Optional.empty(),
              update.momentum(),
              new Seed(open.getSeed()),
              ImmutableIntArray.copyOf(open.getBatchesList()),
              ImmutableDoubleArray.copyOf(open.getCodeList()),
              update.clip(),
              ids("copying", open.getCopyingList(), open),
              open.getSilentKeepShards()),
          ids("workers", open.getWorkersList(), open),
          Math.toIntExact(open.getDimension()),
          open.getStateSize(),
          update,
          open.getKeeps(),
          new SharedSetup(
              DataFingerprint.parse(open.getData()),
              ImmutableMap.copyOf(open.getPluginsMap()),
              modelFile.isEmpty()
                  ? Optional.empty()
                  : Optional.of(ByteSource.wrap(modelFile.toByteArray()))),
          open.hasDatagrams() ? Optional.of(DatagramPlan.of(open)) : Optional.empty());
    } catch (IllegalArgumentException | ArithmeticException e) {
      throw new UserException("the run does not make sense: " + e.getMessage(), e);
    }
  }

  OpenedRun {
    if (session.size() != SESSION_BYTES) {
      throw new IllegalArgumentException(
          "session: expected %d bytes, got %d".formatted(SESSION_BYTES, session.size()));
    }
    if (generation < 1) {
      throw new IllegalArgumentException("generation: expected at least 1, got " + generation);
    }
    if (dimension < 1) {
      throw new IllegalArgumentException("dimension: expected at least 1, got " + dimension);
    }
  }

  /** The same run, whose experiment has this node's paths. */
  OpenedRun with(PluginSpec located) {
    return new OpenedRun(
        session,
        generation,
        located,
        replica,
        oneDnn,
        probe,
        workers,
        hosted,
        dimension,
        stateSize,
        update,
        keeps,
        setup,
        datagrams);
  }

  private static ImmutableSet<Integer> ids(String what, List<Integer> ids, Open open) {
    for (int id : ids) {
      if (id < 0 || id >= open.getWorkerCount()) {
        throw new IllegalArgumentException(
            "%s: expected ids below %d, got %s"
                .formatted(what, open.getWorkerCount(), Integer.toUnsignedString(id)));
      }
    }
    return ImmutableSet.copyOf(ids);
  }
}
