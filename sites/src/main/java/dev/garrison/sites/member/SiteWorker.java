package dev.garrison.sites.member;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.node.NodeHost;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.update.Custody;
import dev.garrison.cluster.update.StageMessages;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.OutgoingPiece;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PluginMessages;
import dev.garrison.cluster.wire.StateKeys;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.cluster.wire.proto.Work;
import dev.garrison.core.PluginSpec;
import dev.garrison.experiments.Experiment;
import io.grpc.Attributes;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import java.net.InetSocketAddress;

/** The site's worker: a node that serves the site's call as if the server had dialled it. */
final class SiteWorker implements DialledCall.Handler, AutoCloseable {
  private static final int STATE_VECTORS = 8;

  private final DialledCall call;
  private final OfferedTask offer;
  private final Consent consent;
  private final Joined joined;
  private final Codec codec;
  private final Open open;
  private final NodeHost host;
  private final ServerCall.Listener<Frame<ToNode>> node;
  private volatile boolean started;
  private int stateVectors;

  /**
   * Prepares a worker.
   *
   * @param joined is sent when the worker is ready
   */
  SiteWorker(
      DialledCall call,
      OfferedTask offer,
      SitePolicy policy,
      Consent consent,
      Experiment experiment,
      Custody custody,
      Joined joined) {
    this.call = call;
    this.offer = offer;
    this.consent = consent;
    this.joined = joined;
    codec = ChosenCodec.of(policy.registry(), offer.update().codec()).codec();
    open = open(policy, experiment);
    host =
        new NodeHost(
            policy.registry(), experiment, offer.isPrivate() ? custody : Custody.SIMULATED);
    node = host.accept(new Answers());
  }

  /** The run is opened from here, so it holds nothing unchecked. */
  private Open open(SitePolicy policy, Experiment experiment) {
    Task task = offer.task();
    Open.Builder run =
        Open.newBuilder()
            .setProtocol(NodeMethod.PROTOCOL)
            .setSession(ByteString.copyFrom(new byte[16]))
            .setGeneration(1)
            .setExperiment(PluginMessages.of(PluginSpec.of("joined")))
            .setData(experiment.fingerprint().toJson().toString())
            .addWorkers(task.getSeat())
            .setWorkerCount(task.getSeats())
            .setSeed(task.getSeed())
            .setWorkerThreads(task.getWorkerThreads())
            .setOnednnAuto(task.getOnednnAuto())
            .setUseGpu(policy.gpu())
            .setL1(task.getL1())
            .setL2(task.getL2())
            .setDimension(task.getDimension())
            .setStateSize(task.getStateSize())
            .setKeeps(codec.packsSigns());
    StageMessages.write(
        consent.budget().map(guard -> guard.stages(offer)).orElse(offer.update()), run);
    policy
        .attack()
        .ifPresent(spec -> run.addAttacked(task.getSeat()).setLocalAttack(PluginMessages.of(spec)));
    return run.build();
  }

  /** The size of one coded update. */
  long vectorBytes() {
    int length = codec.length((int) open.getDimension());
    int frame = PieceHeader.MOST;
    return (long) (length / frame) * codec.bytes(frame) + codec.bytes(length % frame);
  }

  void start() {
    started = true;
    node.onMessage(new Frame.Control<>(ToNode.newBuilder().setOpen(open).build()));
  }

  /** Refuses what a node, which trusts its server, would do without a limit. */
  @Override
  public void onMessage(Frame<ToNode> frame) {
    if (frame instanceof Frame.Control<ToNode> control) {
      ToNode message = control.message();
      if (message.hasStep()) {
        admit(message.getStep().getWorkersCount(), message.getStep().getWork());
      } else if (message.hasChanged()) {
        admit(message.getChanged().getWorkersCount(), message.getChanged().getWork());
      } else if (message.hasStateVector()) {
        Preconditions.checkArgument(
            ++stateVectors <= STATE_VECTORS
                && message.getStateVector().getLength()
                    <= Math.max(open.getDimension(), PieceHeader.MOST),
            "too much state");
      }
    }
    node.onMessage(frame);
  }

  private void admit(int workers, Work work) {
    Preconditions.checkArgument(work.getShift() == 0, "an audit");
    Preconditions.checkArgument(work.getSteps() >= 0, "too many local steps");
    Preconditions.checkArgument(workers <= 1, "a request for several workers");
    if (workers == 1) {
      consent.admit(offer, work);
    }
  }

  @Override
  public void onReady() {
    node.onReady();
  }

  /** Ends the worker, once the call is closed. */
  @Override
  public void close() {
    node.onCancel();
    host.close();
  }

  private final class Answers extends ServerCall<Frame<ToNode>, Frame<ToServer>> {
    /** Whether the latest vector of state is a drill's, which the server knows nothing of. */
    private boolean withholdsState;

    @Override
    public void sendMessage(Frame<ToServer> frame) {
      ToServer message = frame.messageOr(ToServer.getDefaultInstance());
      if (message.hasStateVector()) {
        withholdsState = message.getStateVector().getName().startsWith(StateKeys.ATTACK);
      }
      if (withholdsState && (message.hasStateVector() || isState(frame))) {
        return;
      }
      if (message.hasRefused()) {
        call.fail(Departure.failure(message.getRefused().getReason()));
      } else if (message.hasReady()) {
        call.send(
            ToServer.newBuilder()
                .setJoined(
                    joined.toBuilder().setKernelFallback(message.getReady().getKernelFallback())));
      } else {
        call.send(frame);
      }
    }

    private boolean isState(Frame<ToServer> frame) {
      return frame instanceof OutgoingPiece<ToServer> piece
          && piece.header().channel() == PieceHeader.memory(open.getWorkerCount());
    }

    /** The node's first request is for the message that opens its run. */
    @Override
    public void request(int messages) {
      if (started) {
        call.request(messages);
      }
    }

    @Override
    public void sendHeaders(Metadata headers) {}

    @Override
    public boolean isReady() {
      return call.isReady();
    }

    @Override
    public void close(Status why, Metadata trailers) {
      call.fail(Departure.violation(why.getDescription()));
    }

    @Override
    public boolean isCancelled() {
      return call.isOver();
    }

    /** A node wants the server's address only for datagrams, which a site never sends. */
    @Override
    public Attributes getAttributes() {
      return Attributes.newBuilder()
          .set(Grpc.TRANSPORT_ATTR_REMOTE_ADDR, InetSocketAddress.createUnresolved("server", 0))
          .build();
    }

    @Override
    public MethodDescriptor<Frame<ToNode>, Frame<ToServer>> getMethodDescriptor() {
      return NodeMethod.TRAIN;
    }
  }
}
