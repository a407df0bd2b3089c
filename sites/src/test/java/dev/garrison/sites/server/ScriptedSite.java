package dev.garrison.sites.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.sites.proto.FinalModel;
import dev.garrison.cluster.sites.proto.FinalModelReceived;
import dev.garrison.cluster.sites.proto.Hello;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.cluster.wire.proto.Answered;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.StepAsked;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.sites.federation.SiteMethods;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;

/** A site whose every message the test sends and reads. */
final class ScriptedSite extends ClientCall.Listener<Frame<ToNode>>
    implements Outbox.Line<ToServer> {
  final CompletableFuture<Metadata> answered = new CompletableFuture<>();
  final CompletableFuture<Status> end = new CompletableFuture<>();

  /** The first value of each vector that it has received. */
  final List<Float> models = new CopyOnWriteArrayList<>();

  private final BlockingQueue<ToNode> messages = new LinkedBlockingQueue<>();
  private final ClientCall<Frame<ToServer>, Frame<ToNode>> call;
  private final Outbox<ToServer> outbox = new Outbox<>(this);
  private Task task;

  ScriptedSite(ManagedChannel channel, Hello.Builder hello) {
    this(channel, hello, true);
  }

  ScriptedSite(ManagedChannel channel, Hello.Builder hello, boolean reads) {
    call = channel.newCall(SiteMethods.JOIN, CallOptions.DEFAULT);
    call.start(this, new Metadata());
    if (reads) {
      call.request(Integer.MAX_VALUE);
    }
    say(ToServer.newBuilder().setHello(hello));
  }

  static Hello.Builder hello() {
    return Hello.newBuilder()
        .addAllProtocols(List.of(1, 2, 9))
        .addAllStages(List.of("sample", "gradient", "codec"))
        .addCodecs("float32")
        .addFeatures("same-model")
        .addFeatures("of-a-later-release");
  }

  ToNode next() {
    return Uninterruptibles.takeUninterruptibly(messages);
  }

  Task task() {
    if (task == null) {
      task = next().getTask();
      assertEquals(task.getSchemaLength(), next().getFilePart().getContents().size());
    }
    return task;
  }

  ScriptedSite join(Joined.Builder joined) {
    task();
    say(ToServer.newBuilder().setJoined(joined));
    return this;
  }

  void say(ToServer.Builder message) {
    outbox.send(message.build());
  }

  /** Answers the next request with zeros and without a loss, and returns it. */
  StepAsked propose() {
    ToNode request = next();
    assertTrue(request.hasStep(), request::toString);
    long step = request.getStep().getStep();
    outbox.send(
        PieceHeader.proposal(task.getSeat()),
        step,
        PieceSource.of(new float[TestFederation.D]),
        TestFederation.D,
        () -> {});
    say(
        ToServer.newBuilder()
            .setAnswered(
                Answered.newBuilder()
                    .setWorker(task.getSeat())
                    .setStep(step)
                    .setSent(true)
                    .setLossWithheld(true)));
    return request.getStep();
  }

  /** Answers the next request with scores. */
  void score(Evaluated.Builder scores) {
    ToNode request = next();
    assertTrue(request.hasEvaluationAsked(), request::toString);
    say(ToServer.newBuilder().setEvaluated(scores.setStep(request.getEvaluationAsked().getStep())));
  }

  /** Confirms the next request, and returns it. */
  FinalModel confirm(String problem) {
    ToNode request = next();
    assertTrue(request.hasFinalModel(), request::toString);
    say(
        ToServer.newBuilder()
            .setFinalModelReceived(
                FinalModelReceived.newBuilder()
                    .setStep(request.getFinalModel().getStep())
                    .setProblem(problem)));
    return request.getFinalModel();
  }

  void disconnect() {
    call.halfClose();
    end.join();
  }

  @Override
  public boolean isReady() {
    return true;
  }

  @Override
  public void send(Frame<ToServer> frame) {
    call.sendMessage(frame);
  }

  @Override
  public void onHeaders(Metadata headers) {
    answered.complete(headers);
  }

  @Override
  public void onMessage(Frame<ToNode> frame) {
    if (frame instanceof Frame.Control<ToNode> control) {
      messages.add(control.message());
    } else if (frame instanceof IncomingPiece<ToNode> piece) {
      float[] values = new float[TestFederation.D];
      piece.readInto(values, 0);
      models.add(values[0]);
    }
  }

  @Override
  public void onClose(Status status, Metadata trailers) {
    messages.add(ToNode.getDefaultInstance());
    end.complete(status);
  }
}
