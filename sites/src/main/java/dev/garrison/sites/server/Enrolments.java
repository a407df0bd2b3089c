package dev.garrison.sites.server;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.garrison.cluster.listen.Listener;
import dev.garrison.cluster.sites.proto.EnrolReply;
import dev.garrison.cluster.sites.proto.EnrolRequest;
import dev.garrison.cluster.tls.TlsContexts;
import dev.garrison.core.UserException;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.server.SiteAccounts.Holder;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.grpc.StatusOr;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * Answers the calls in which sites trade their tokens for certificates. Strangers can make them, so
 * they have a thread of their own, and all that wait share one pass over the list of members.
 * Failures shut no address out: tokens cannot be guessed, and honest sites may share the address.
 * Thread-safe.
 */
final class Enrolments implements AutoCloseable {
  private static final Logger LOG = LogManager.getLogger();
  private static final int MAX_BYTES = 1024;
  private static final int LINES_PER_MINUTE = 20;
  private static final Status MALFORMED =
      Status.INVALID_ARGUMENT.withDescription("expected an EnrolRequest of at most 1 KiB");

  private final Federation federation;
  private final Listener listener;
  private final SiteAccounts accounts;
  private final RegistryThread thread = new RegistryThread("sites-enrolment");
  private final AtomicInteger refusals = new AtomicInteger();

  /** Cancelled calls leave it, so the limit on connections bounds it. Guarded by this. */
  private final Map<ServerCall<byte[], byte[]>, EnrolRequest> waiting = new LinkedHashMap<>();

  Enrolments(Federation federation, Listener listener, SiteAccounts accounts) {
    this.federation = federation;
    this.listener = listener;
    this.accounts = accounts;
    thread.every(Duration.ofMinutes(1), () -> refusals.set(0));
  }

  ServerCall.Listener<byte[]> accept(ServerCall<byte[], byte[]> call) {
    AtomicBoolean answered = new AtomicBoolean();
    Future<?> deadline =
        thread.schedule(
            Listener.SILENCE,
            () -> {
              if (!answered.getAndSet(true)) {
                call.close(Status.DEADLINE_EXCEEDED, new Metadata());
              }
            });
    call.request(1);
    return new ServerCall.Listener<>() {
      @Override
      public void onMessage(byte[] request) {
        if (!answered.getAndSet(true)) {
          receive(call, request);
        }
      }

      @Override
      public void onCancel() {
        deadline.cancel(false);
        forget(call);
      }

      @Override
      public void onComplete() {
        onCancel();
      }
    };
  }

  private void receive(ServerCall<byte[], byte[]> call, byte[] request) {
    if (request.length > MAX_BYTES) {
      refuse(call, MALFORMED);
      return;
    }
    try {
      add(call, EnrolRequest.parseFrom(request));
    } catch (InvalidProtocolBufferException e) {
      refuse(call, MALFORMED.withCause(e));
    }
  }

  private synchronized void add(ServerCall<byte[], byte[]> call, EnrolRequest request) {
    if (waiting.isEmpty()) {
      thread.execute(this::enrolWaiting);
    }
    waiting.put(call, request);
  }

  private synchronized void forget(ServerCall<byte[], byte[]> call) {
    waiting.remove(call);
  }

  private void enrolWaiting() {
    List<ServerCall<byte[], byte[]>> calls;
    List<EnrolRequest> requests;
    synchronized (this) {
      calls = List.copyOf(waiting.keySet());
      requests = List.copyOf(waiting.values());
      waiting.clear();
    }
    if (calls.isEmpty()) {
      return;
    }
    try {
      List<StatusOr<String>> certificates = federation.enrol(requests);
      for (int k = 0; k < calls.size(); k++) {
        answer(calls.get(k), certificates.get(k));
      }
    } catch (IOException | UserException e) {
      Status status =
          Status.UNAVAILABLE
              .withDescription("the server cannot use its list of sites")
              .withCause(e);
      calls.forEach(call -> refuse(call, status));
    }
  }

  private void answer(ServerCall<byte[], byte[]> call, StatusOr<String> certificate) {
    if (!certificate.hasValue()) {
      refuse(call, certificate.getStatus());
      return;
    }
    // The site dials again at once, to join
    listener.vouch(call, accounts.of(Holder.of(TlsContexts.certificate(certificate.getValue()))));
    call.sendHeaders(new Metadata());
    call.sendMessage(
        EnrolReply.newBuilder().setCertificate(certificate.getValue()).build().toByteArray());
    call.close(Status.OK, new Metadata());
  }

  private void refuse(ServerCall<byte[], byte[]> call, Status status) {
    if (refusals.incrementAndGet() <= LINES_PER_MINUTE) {
      var from = (InetSocketAddress) call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR);
      LOG.warn(
          "an enrolment from {} is refused: {}{}",
          from.getAddress().getHostAddress(),
          status.getDescription().replaceFirst(";.*", ""),
          status.getCode() == Status.Code.UNAVAILABLE ? ": " + status.getCause().getMessage() : "");
    }
    call.close(status, new Metadata());
  }

  @Override
  public void close() {
    thread.close();
  }
}
