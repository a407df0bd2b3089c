package dev.garrison.cluster.remote;

import com.google.common.io.ByteSource;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.RunSetup;
import dev.garrison.cluster.WorkerSettings;
import dev.garrison.cluster.update.StageMessages;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.PluginMessages;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.experiments.OneDnn;
import java.security.SecureRandom;
import java.util.Collection;

/**
 * What opens a run on a node.
 *
 * @param open the message, without its generation
 * @param modelFile contents of the file that the model comes from, sent after it; of length 0 if
 *     there is none
 * @param data what the node may ask for
 */
record OpenMessage(Open open, ByteSource modelFile, DataOffer data) {
  private static final int SESSION_BYTES = 16;

  /** Returns an id that no other session has. */
  static ByteString newSession() {
    byte[] session = new byte[SESSION_BYTES];
    new SecureRandom().nextBytes(session);
    return ByteString.copyFrom(session);
  }

  /**
   * Builds it.
   *
   * @param session 16 bytes
   * @param hosted workers of the node
   */
  static OpenMessage of(
      RunSetup run,
      UpdateSpec update,
      ByteString session,
      Collection<Integer> hosted,
      OneDnn oneDnn,
      DataOffer data) {
    WorkerSettings workers = run.workers();
    ByteSource modelFile = run.setup().modelFile().orElse(ByteSource.empty());
    Open.Builder open =
        Open.newBuilder()
            .setProtocol(NodeMethod.PROTOCOL)
            .setSession(session)
            .setExperiment(PluginMessages.of(run.experiment()))
            .addAllWorkers(hosted.stream().sorted().toList())
            .setWorkerCount(workers.count())
            .addAllSilent(workers.silent())
            .addAllCopying(workers.copying())
            .setSilentKeepShards(workers.silentKeepShards())
            .addAllAttacked(workers.attacked())
            .addAllBatches(workers.batches().asList())
            .addAllCode(workers.code().asList())
            .setSeed(workers.seed().value())
            .setWorkerThreads(run.replica().workerThreads())
            .setOnednnAuto(oneDnn == OneDnn.AUTO)
            .setLargeTiles(oneDnn == OneDnn.LARGE_TILES)
            .setUseGpu(run.replica().gpu())
            .setL1(run.replica().l1())
            .setL2(run.replica().l2())
            .setDimension(run.dimension())
            .setStateSize(run.stateSize())
            .setKeeps(run.codec().codec().packsSigns())
            .setData(run.setup().data().toJson().toString())
            .putAllPlugins(run.setup().plugins())
            .putAllOffered(data.lists())
            .setServerFolder(System.getProperty("user.dir"))
            .setModelFile(modelFile.sizeIfKnown().or(0L));
    StageMessages.write(update, open);
    workers.localAttack().ifPresent(attack -> open.setLocalAttack(PluginMessages.of(attack)));
    return new OpenMessage(open.buildPartial(), modelFile, data);
  }

  /** The same, with or without the request for the hash of a fixed gradient. */
  OpenMessage probing(boolean probe) {
    return new OpenMessage(open.toBuilder().setProbe(probe).buildPartial(), modelFile, data);
  }
}
