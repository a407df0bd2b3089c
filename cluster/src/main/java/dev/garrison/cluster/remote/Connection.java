package dev.garrison.cluster.remote;

import com.google.common.io.ByteSource;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.TrafficMeter;
import dev.garrison.cluster.accounts.Account;
import dev.garrison.cluster.dial.Reasons;
import dev.garrison.cluster.link.LinkChannel;
import dev.garrison.cluster.pools.InboundCall;
import dev.garrison.cluster.pools.ModelSender;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.cluster.wire.proto.FilePart;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.cluster.wire.proto.StateVector;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.core.Reason;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.Parameters;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * One connection to a node, from dialling to its end. Any thread sends; the transport's thread for
 * this connection receives.
 */
final class Connection {
  private static final Logger LOG = LogManager.getLogger();

  /** Bytes of a file in one message, so that it is no longer than a frame may be. */
  static final int PART = 1 << 17;

  private static final int END_SECONDS = 5;

  private final Optional<ManagedChannel> channel;
  private final ClientCall<Frame<ToNode>, Frame<ToServer>> call;
  private final Outbox<ToNode> outbox;
  private final ModelSender models;
  private final TrafficMeter traffic;
  private final AtomicInteger broadcasts = new AtomicInteger();
  private volatile boolean reached;
  private volatile String cutBecause = "";

  /**
   * @param channel closed with this connection
   * @param traffic counts every byte
   * @param account of the node
   */
  Connection(ManagedChannel channel, TrafficMeter traffic, Account account) {
    this.channel = Optional.of(channel);
    this.call =
        channel.newCall(
            NodeMethod.TRAIN, CallOptions.DEFAULT.withOption(LinkChannel.ACCOUNT, account));
    this.traffic = traffic;
    this.outbox =
        new Outbox<>(
            call,
            bytes -> {
              traffic.sent().add(bytes);
              account.sent(bytes);
            });
    this.models = new ModelSender(outbox);
  }

  /** A connection that the other end has dialled, and on which the run is open. */
  Connection(ClientCall<Frame<ToNode>, Frame<ToServer>> call) {
    this.channel = Optional.empty();
    this.call = call;
    // Nobody reads it, since whoever accepted the call counts its bytes
    this.traffic = new TrafficMeter();
    this.models =
        call instanceof InboundCall site
            ? site.sender()
            : new ModelSender(new Outbox<>(call, traffic.sent()::add));
    this.outbox = models.outbox();
  }

  /** Starts to receive. */
  void start(Consumer<Frame<ToServer>> received, Consumer<End> ended) {
    call.start(new Listener(received, ended), new Metadata());
    call.request(1);
  }

  /**
   * Opens the run on the node and starts to receive.
   *
   * @param modelFile contents of the file that the model comes from; of length 0 if there is none
   * @param received called for every frame
   * @param ended called once, after the last frame
   */
  void start(
      Open open, ByteSource modelFile, Consumer<Frame<ToServer>> received, Consumer<End> ended) {
    start(received, ended);
    outbox.send(ToNode.newBuilder().setOpen(open).build());
    outbox.send(
        LongStream.iterate(0, from -> from < open.getModelFile(), from -> from + PART)
            .mapToObj(from -> part(modelFile.slice(from, PART)))
            .iterator());
  }

  private static ToNode part(ByteSource some) {
    byte[] bytes = UncheckedIo.get(some::read);
    FilePart part = FilePart.newBuilder().setContents(ByteString.copyFrom(bytes)).build();
    return ToNode.newBuilder().setFilePart(part).build();
  }

  /**
   * How a connection ended.
   *
   * @param reason in one line
   * @param oversized whether the node sent a frame above the limit
   */
  record End(String reason, boolean oversized) {}

  /** Whether the node has answered the call. */
  boolean isReached() {
    return reached;
  }

  /** Sends a message after everything queued before. */
  void send(ToNode message) {
    outbox.send(message);
  }

  /** Sends messages after everything queued before, each when the stream is ready for it. */
  void send(Iterator<ToNode> messages) {
    outbox.send(messages);
  }

  /**
   * Sends parameters after everything queued before, and retains them until they are sent.
   *
   * @param source of these parameters
   */
  void send(long step, Parameters parameters, PieceSource source) {
    Parameters kept = parameters.retain();
    broadcast(step, source, kept.dimension(), kept::close);
  }

  /** Sends a change of the parameters after everything queued before; it must not be modified. */
  void send(long step, PieceSource source, long length) {
    broadcast(step, source, length, () -> {});
  }

  private void broadcast(long step, PieceSource source, long length, Runnable sent) {
    broadcasts.incrementAndGet();
    outbox.send(
        PieceHeader.PARAMETERS,
        step,
        source,
        length,
        () -> {
          broadcasts.decrementAndGet();
          sent.run();
        });
  }

  /** Sends evaluations. Their parameters are no broadcast, so a step can queue behind them. */
  ModelSender models() {
    return models;
  }

  boolean isScoring() {
    return call instanceof InboundCall site && site.isScoring();
  }

  /** Sends one vector of a worker's state; it must not be modified. */
  void sendState(int onChannel, int worker, String name, float[] values) {
    StateVector vector =
        StateVector.newBuilder()
            .setWorker(worker)
            .setName(name)
            .setLength(values.length)
            .setChannel(onChannel)
            .build();
    send(ToNode.newBuilder().setStateVector(vector).build());
    outbox.send(onChannel, 0, PieceSource.of(values), values.length, () -> {});
  }

  /** Whether everything queued has been handed to the transport. */
  boolean isSent() {
    return outbox.isEmpty();
  }

  /** Whether all parameters and changes of them have been handed to the transport. */
  boolean isBroadcastSent() {
    return broadcasts.get() == 0;
  }

  /** Ends the connection and drops what was not sent. */
  void cut(String because) {
    cutBecause = because;
    outbox.close(() -> {});
    // Outside the outbox's lock: this may report the end of the call in the same thread.
    call.cancel(because, null);
  }

  /** Waits up to {@value #END_SECONDS} s until the channel has terminated. */
  void awaitEnd() {
    if (channel.isEmpty()) {
      return;
    }
    try {
      channel.get().shutdownNow().awaitTermination(END_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private final class Listener extends ClientCall.Listener<Frame<ToServer>> {
    private final Consumer<Frame<ToServer>> received;
    private final Consumer<End> ended;

    Listener(Consumer<Frame<ToServer>> received, Consumer<End> ended) {
      this.received = received;
      this.ended = ended;
    }

    @Override
    public void onHeaders(Metadata headers) {
      reached = true;
    }

    @Override
    public void onMessage(Frame<ToServer> frame) {
      traffic.received().add(frame.size());
      try {
        received.accept(frame);
      } catch (RuntimeException | Error e) {
        LOG.error("a frame could not be handled; its connection ends", e);
        cut("a failure at the server: " + Reason.of(e));
      }
      // Frames that are buffered already would still be parsed
      if (cutBecause.isEmpty()) {
        call.request(1);
      }
    }

    @Override
    public void onReady() {
      outbox.pump();
    }

    @Override
    public void onClose(Status status, Metadata trailers) {
      outbox.close(() -> {});
      channel.ifPresent(ManagedChannel::shutdownNow);
      ended.accept(
          new End(
              !cutBecause.isEmpty()
                  ? cutBecause
                  : reached ? Reasons.of(status) : Reasons.ofUnanswered(status),
              status.getCode() == Status.Code.RESOURCE_EXHAUSTED));
    }
  }
}
