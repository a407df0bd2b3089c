package dev.garrison.cluster.internal.site;

import com.google.protobuf.ByteString;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.internal.PluginMessages;
import dev.garrison.cluster.internal.proto.Task;
import dev.garrison.cluster.node.NodeHost;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.DataCheck;
import dev.garrison.experiments.Experiment;

/**
 * A task with this site's examples and the model, kept from one connection to the next. One thread.
 */
final class AcceptedTask implements AutoCloseable {
  private final Task task;
  private final ByteString files;
  private final SitePolicy policy;
  private final Experiment experiment;
  private final String fingerprint;
  private final NodeHost host;
  private int generation;

  AcceptedTask(Task task, ByteString files, SitePolicy policy, Experiment experiment) {
    this.task = lasting(task);
    this.files = files;
    this.policy = policy;
    this.experiment = experiment;
    DataCheck.quick(experiment);
    fingerprint = experiment.fingerprint().toJson().toString();
    host = new NodeHost(policy.registry(), experiment);
  }

  private static Task lasting(Task task) {
    return task.toBuilder().clearCertificate().clearSeat().build();
  }

  boolean is(Task other, ByteString itsFiles) {
    return task.equals(lasting(other)) && files.equals(itsFiles);
  }

  /** What will be trained and what will leave the machine, for its administrator. */
  String notice() {
    return """
        will train: %s, %d parameters, in batches of %d, on %s (%d training and %d test examples)
        will send: at each step an update of the parameters (%s) and its loss%s; the optimizer's state for checkpoints; the loss and accuracy on the test examples; the number of training examples
        The examples stay here, but updates can reveal them to the server.
        """
            .formatted(
                task.getModel().isEmpty()
                    ? "the server's SavedModel"
                    : PeerText.clean(task.getModel()),
                task.getDimension(),
                task.getBatchSize(),
                policy.data(),
                experiment.train().size(),
                experiment.test().size(),
                PeerText.clean(task.getCodec()),
                task.getStateSize() > 0 ? ", with the batches' statistics" : "")
        + policy.attack().map(spec -> "drill: this site attacks with " + spec + "\n").orElse("");
  }

  /** Has the worker answer a call. The run is opened from here, so it holds nothing unchecked. */
  void serve(DialledCall call, int seat) {
    Open.Builder open =
        Open.newBuilder()
            .setProtocol(NodeMethod.PROTOCOL)
            .setSession(ByteString.copyFrom(new byte[16]))
            .setGeneration(++generation)
            .setExperiment(PluginMessages.of(PluginSpec.of("joined")))
            .setData(fingerprint)
            .addWorkers(seat)
            .setWorkerCount(task.getSeats())
            .setWorkerMomentum(task.getWorkerMomentum())
            .setWorkerClip(task.getWorkerClip())
            .setSeed(task.getSeed())
            .setWorkerThreads(task.getWorkerThreads())
            .setOnednnAuto(task.getOnednnAuto())
            .setUseGpu(policy.gpu())
            .setL1(task.getL1())
            .setL2(task.getL2())
            .setDimension(task.getDimension())
            .setStateSize(task.getStateSize())
            .setCodec(PluginMessages.of(PluginSpec.parse(task.getCodec())))
            .setKeeps(
                ChosenCodec.of(policy.registry(), PluginSpec.parse(task.getCodec()))
                    .codec()
                    .packsSigns());
    policy
        .attack()
        .ifPresent(spec -> open.addAttacked(seat).setLocalAttack(PluginMessages.of(spec)));
    call.serve(host, open.build(), experiment.train().size());
  }

  @Override
  public void close() {
    host.close();
  }
}
