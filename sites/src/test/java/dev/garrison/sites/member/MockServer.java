package dev.garrison.sites.member;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.primitives.Floats;
import com.google.protobuf.ByteString;
import dev.garrison.cluster.sites.proto.EnrolReply;
import dev.garrison.cluster.sites.proto.EnrolRequest;
import dev.garrison.cluster.sites.proto.FinalModel;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.IncomingPiece;
import dev.garrison.cluster.wire.OutgoingPiece;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.cluster.wire.proto.EvaluationAsked;
import dev.garrison.cluster.wire.proto.FilePart;
import dev.garrison.cluster.wire.proto.StepAsked;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.cluster.wire.proto.Work;
import dev.garrison.sites.federation.SiteMethods;
import dev.garrison.sites.server.TestFederation;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A server on loopback that a test drives request by request, and that records what it gets. */
final class MockServer {
  /** All messages but greetings and the pieces of vectors, over all calls. */
  final List<ToServer> heard = new CopyOnWriteArrayList<>();

  /** All updates, each of which fits into one frame. */
  final List<List<Float>> updates = new CopyOnWriteArrayList<>();

  private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();

  MockServer(TestFederation sites) throws IOException {
    listen(
        sites,
        sites.federation.serverCredentials(),
        request -> {},
        (call, headers) -> new Call(call));
  }

  /** Serves the federation's address until the federation is closed. */
  static void listen(
      TestFederation sites,
      Credentials own,
      Consumer<EnrolRequest> enrolments,
      ServerCallHandler<Frame<ToServer>, Frame<ToNode>> join)
      throws IOException {
    Server server =
        NettyServerBuilder.forAddress(sites.socket)
            .sslContext(TlsContexts.enrolling(own))
            .permitKeepAliveTime(1, TimeUnit.SECONDS)
            .addService(
                ServerServiceDefinition.builder(SiteMethods.SERVICE)
                    .addMethod(
                        SiteMethods.ENROL,
                        ServerCalls.asyncUnaryCall((request, reply) -> {
                          reply.onNext(enrol(sites, request, enrolments));
                          reply.onCompleted();
                        }))
                    .addMethod(SiteMethods.JOIN, join)
                    .build())
            .build()
            .start();
    sites.closer.register(server::shutdownNow);
  }

  private static byte[] enrol(TestFederation sites, byte[] bytes, Consumer<EnrolRequest> seen) {
    try {
      EnrolRequest request = EnrolRequest.parseFrom(bytes);
      seen.accept(request);
      return EnrolReply.newBuilder()
          .setCertificate(
              sites.federation.enrol(request.getToken(), request.getPublicKey().toByteArray()))
          .build()
          .toByteArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for the site's next call, and sends it a task for seat 0 with its files. */
  Call offer(Task.Builder task, String files) throws InterruptedException {
    return offer(task, ByteString.copyFromUtf8(files));
  }

  Call offer(Task.Builder task, ByteString bytes) throws InterruptedException {
    Call call = calls.take();
    call.send(
        ToNode.newBuilder().setTask(task.setSchemaLength(bytes.size() - task.getGraphLength())));
    call.send(ToNode.newBuilder().setFilePart(FilePart.newBuilder().setContents(bytes)));
    return call;
  }

  /** One connection of a site. */
  final class Call extends ServerCall.Listener<Frame<ToServer>> {
    private final ServerCall<Frame<ToServer>, Frame<ToNode>> call;
    private final BlockingQueue<ToServer> answers = new LinkedBlockingQueue<>();
    private boolean ended;

    private Call(ServerCall<Frame<ToServer>, Frame<ToNode>> call) {
      this.call = call;
      call.sendHeaders(new Metadata());
      call.request(Integer.MAX_VALUE);
    }

    /** The site's next message; an empty one if it has hung up. */
    ToServer next() throws InterruptedException {
      return answers.take();
    }

    /** This call, once the site has joined. */
    Call joined() throws InterruptedException {
      ToServer answer = next();
      assertTrue(answer.hasJoined(), answer::toString);
      return this;
    }

    void ask(long step, int localSteps) {
      Work.Builder work = Work.newBuilder().setSteps(localSteps).setRate(0.1f);
      send(
          ToNode.newBuilder()
              .setStep(StepAsked.newBuilder().setStep(step).addWorkers(0).setWork(work)));
      sendModel(step);
    }

    ToServer step(long step) throws InterruptedException {
      ask(step, 0);
      return next();
    }

    ToServer evaluate(long step) throws InterruptedException {
      send(ToNode.newBuilder().setEvaluationAsked(EvaluationAsked.newBuilder().setStep(step)));
      sendModel(step);
      return next();
    }

    ToServer validate(long step) throws InterruptedException {
      send(
          ToNode.newBuilder()
              .setEvaluationAsked(EvaluationAsked.newBuilder().setStep(step).setValidation(true)));
      sendModel(step);
      return next();
    }

    ToServer deliver(long step) throws InterruptedException {
      send(ToNode.newBuilder().setFinalModel(FinalModel.newBuilder().setStep(step)));
      sendModel(step);
      return next();
    }

    private void sendModel(long step) {
      sendZeros(PieceHeader.PARAMETERS, step);
    }

    /** Sends a vector of the model's length. */
    void sendZeros(int channel, long step) {
      send(
          new OutgoingPiece<>(
              new PieceHeader(false, channel, step, 0, TestFederation.D),
              PieceSource.of(new float[TestFederation.D])));
    }

    void send(ToNode.Builder message) {
      send(new Frame.Control<>(message.build()));
    }

    private synchronized void send(Frame<ToNode> frame) {
      if (!ended) {
        call.sendMessage(frame);
      }
    }

    synchronized void end(Status status) {
      if (!ended) {
        ended = true;
        call.close(status, new Metadata());
      }
    }

    @Override
    public void onMessage(Frame<ToServer> frame) {
      if (frame instanceof Frame.Control<ToServer> control) {
        if (control.message().hasHello()) {
          calls.add(this);
        } else {
          heard.add(control.message());
          answers.add(control.message());
        }
      } else if (frame instanceof IncomingPiece<ToServer> piece
          && piece.header().channel() == PieceHeader.proposal(0)) {
        float[] values = new float[piece.header().count()];
        piece.readInto(values, 0);
        updates.add(Floats.asList(values));
      }
    }

    @Override
    public void onHalfClose() {
      end(Status.FAILED_PRECONDITION);
    }

    @Override
    public void onCancel() {
      answers.add(ToServer.getDefaultInstance());
    }
  }
}
