package dev.garrison.tools.site;

import com.google.common.collect.Iterables;
import com.google.common.net.HostAndPort;
import com.google.common.primitives.Floats;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.garrison.cluster.dial.Destination;
import dev.garrison.cluster.dial.Dialler;
import dev.garrison.cluster.sites.proto.FinalModelReceived;
import dev.garrison.cluster.sites.proto.Hello;
import dev.garrison.cluster.sites.proto.Joined;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.Enrolment;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.cluster.wire.Frame;
import dev.garrison.cluster.wire.Outbox;
import dev.garrison.cluster.wire.PieceHeader;
import dev.garrison.cluster.wire.PieceSource;
import dev.garrison.cluster.wire.proto.Answered;
import dev.garrison.cluster.wire.proto.Evaluated;
import dev.garrison.cluster.wire.proto.StateSent;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.Invitation;
import dev.garrison.sites.federation.SiteMethods;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import java.io.IOException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/**
 * A site on loopback that proposes noise, and puts false values into some fields of its messages.
 */
final class FalseSite extends ClientCall.Listener<Frame<ToNode>>
    implements Outbox.Line<ToServer>, AutoCloseable {
  private static final int UNASKED_AT = 3;

  private final Random random;
  private final ManagedChannel channel;
  private volatile Set<String> spoiled;
  private volatile ClientCall<Frame<ToServer>, Frame<ToNode>> call;
  private final Outbox<ToServer> outbox = new Outbox<>(this);
  private Task task;

  /** Takes fields like {@code Answered.loss}. */
  FalseSite(Federation federation, HostAndPort address, int seed, Set<String> spoiled)
      throws IOException {
    this.spoiled = spoiled;
    random = new Random(seed);
    Invitation invitation = federation.invite("false" + seed, address, Duration.ofDays(1));
    Enrolment key = new Enrolment();
    Credentials own =
        new Credentials(
            invitation.authority(),
            federation.enrol(invitation.token(), Base64.getDecoder().decode(key.request())),
            key.privateKey());
    channel =
        Dialler.forFrames(
            new Destination(
                    address,
                    TlsContexts.trusting(
                        TlsContexts.certificate(invitation.authority()), Optional.of(own), ""))
                .channel());
    dial();
  }

  private void dial() {
    call = channel.newCall(SiteMethods.JOIN, CallOptions.DEFAULT.withWaitForReady());
    call.start(this, new Metadata());
    call.request(Integer.MAX_VALUE);
    outbox.send(
        spoil(
            ToServer.newBuilder()
                .setHello(
                    Hello.newBuilder()
                        .addProtocols(2)
                        .addAllStages(UpdateSpec.known())
                        .addCodecs("float32"))));
  }

  static String name(FieldDescriptor field) {
    return field.getContainingType().getName() + "." + field.getName();
  }

  @Override
  public void onMessage(Frame<ToNode> frame) {
    if (frame instanceof Frame.Control<ToNode> control) {
      answer(control.message());
    }
  }

  private void answer(ToNode asked) {
    ToServer.Builder reply = ToServer.newBuilder();
    if (asked.hasTask()) {
      task = asked.getTask();
      outbox.send(spoil(reply.setJoined(Joined.newBuilder().setExamples(100))));

    } else if (asked.hasStep()) {
      propose(asked.getStep().getStep());
    } else if (asked.hasEvaluationAsked()) {
      say(
          reply.setEvaluated(
              Evaluated.newBuilder()
                  .setStep(asked.getEvaluationAsked().getStep())
                  .setLoss(0.3)
                  .setAccuracy(0.9)));
    } else if (asked.hasStateAsked()) {
      say(
          reply.setStateSent(
              StateSent.newBuilder().setRequest(asked.getStateAsked().getRequest())));
    } else if (asked.hasFinalModel()) {
      say(
          reply.setFinalModelReceived(
              FinalModelReceived.newBuilder().setStep(asked.getFinalModel().getStep())));
      spoiled = Set.of();
    }
  }

  private void propose(long step) {
    float[] noise = Floats.toArray(random.doubles(task.getDimension(), -100, 100).boxed().toList());
    outbox.send(
        PieceHeader.proposal(task.getSeat()), step, PieceSource.of(noise), noise.length, () -> {});
    say(
        ToServer.newBuilder()
            .setAnswered(
                Answered.newBuilder().setWorker(task.getSeat()).setStep(step).setSent(true)));
    for (FieldDescriptor kind : ToServer.getDescriptor().getFields()) {
      if (step == UNASKED_AT
          && !kind.getName()
              .matches("hello|joined|answered|evaluated|state_sent|final_model_received")) {
        ToServer.Builder unasked = ToServer.newBuilder();
        sayIfFalse(unasked.setField(kind, unasked.getField(kind)));
      }
    }
  }

  /** The true message follows the false one, so that no timeout has to expire. */
  private void say(ToServer.Builder message) {
    sayIfFalse(message);
    outbox.send(message.build());
  }

  private void sayIfFalse(ToServer.Builder message) {
    ToServer changed = spoil(message);
    if (!changed.equals(message.build())) {
      outbox.send(changed);
    }
  }

  private ToServer spoil(ToServer.Builder message) {
    FieldDescriptor kind = Iterables.getOnlyElement(message.getAllFields().keySet());
    Message.Builder inner = ((Message) message.getField(kind)).toBuilder();
    kind.getMessageType().getFields().stream()
        .filter(field -> spoiled.contains(name(field)))
        .forEach(field -> spoil(inner, field));
    return message.clone().setField(kind, inner.build()).build();
  }

  private void spoil(Message.Builder message, FieldDescriptor field) {
    Object value =
        switch (field.getJavaType()) {
          case INT -> random.nextInt();
          case LONG -> random.nextBoolean() ? Long.MAX_VALUE : random.nextLong();
          case FLOAT -> (float) real();
          case DOUBLE -> real();
          case BOOLEAN -> !(boolean) message.getField(field);
          case STRING -> random.nextBoolean() ? "auc" : "\nresult: false".repeat(500);
          case BYTE_STRING -> ByteString.copyFromUtf8("false values");
          case ENUM -> Iterables.getLast(field.getEnumType().getValues());
          case MESSAGE -> {
            Message.Builder entry = message.newBuilderForField(field);
            field.getMessageType().getFields().forEach(part -> spoil(entry, part));
            yield entry.build();
          }
        };
    message.setField(field, field.isRepeated() ? List.of(value) : value);
  }

  private double real() {
    return List.of(Double.NaN, Double.POSITIVE_INFINITY, -1e30, 1e30, 0.0, 1.0)
        .get(random.nextInt(6));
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
  public void onClose(Status status, Metadata trailers) {
    // The run waits for every site, so one that was cut off returns, and then only proposes noise
    if (!spoiled.isEmpty()) {
      spoiled = Set.of();
      dial();
    }
  }

  @Override
  public void close() {
    channel.shutdownNow();
  }
}
