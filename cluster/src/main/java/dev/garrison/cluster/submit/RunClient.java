package dev.garrison.cluster.submit;

import com.google.common.collect.Comparators;
import com.google.common.net.HostAndPort;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.garrison.cluster.dial.Destination;
import dev.garrison.cluster.dial.Reasons;
import dev.garrison.cluster.submit.proto.Attachment;
import dev.garrison.cluster.submit.proto.RunEvent;
import dev.garrison.cluster.submit.proto.StopAsked;
import dev.garrison.cluster.submit.proto.Stopping;
import dev.garrison.cluster.submit.proto.Submission;
import dev.garrison.cluster.tls.Credentials;
import dev.garrison.cluster.tls.TaskId;
import io.grpc.CallOptions;
import io.grpc.Context;
import io.grpc.ManagedChannel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * A client of a {@link RunServer}. If the connection is lost, it reconnects to the run and
 * continues where it was. One thread calls the methods; any thread may call {@link #close}.
 */
public final class RunClient implements AutoCloseable {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(5);

  private final ManagedChannel channel;
  private final Duration patience;

  /**
   * The answer to a request to stop a run.
   *
   * @param run its name
   * @param before whether it had already ended
   */
  public record Stopped(String run, boolean before) {}

  /** Receives the events of a run, in the thread that watches it. */
  public interface Watcher {
    /** The server has accepted the run under this name. */
    void accepted(String run);

    /**
     * The run has written output.
     *
     * @param error whether it is standard error
     * @param lost number of bytes missing before {@code text}, which the server no longer has
     */
    void output(boolean error, byte[] text, long lost);

    /** The connection was lost; the client tries to reconnect. */
    void lost(String reason);
  }

  /**
   * @param credentials of the client's slot; empty for plain text
   * @param slot the slot that the server must have
   * @param patience how long to try to reconnect after the connection was lost
   * @throws dev.garrison.core.UserException for plain text to another machine
   */
  public RunClient(
      HostAndPort server, Optional<Credentials> credentials, TaskId slot, Duration patience) {
    this.channel =
        new Destination(server, credentials, slot)
            .channel()
            .keepAliveTime(10, TimeUnit.SECONDS)
            .keepAliveTimeout(10, TimeUnit.SECONDS)
            .build();
    this.patience = patience;
  }

  /**
   * Starts a run and watches it to its end.
   *
   * @param options of the runner, a JSON object
   * @return its exit status
   * @throws RunLostException if the run was lost with its node, or the client could not reconnect
   * @throws SubmissionException if it was refused
   */
  public int submit(String options, Watcher watcher) throws SubmissionException {
    Submission submission = Submission.newBuilder().setOptions(options).build();
    Watch watch = new Watch(watcher);
    try {
      return read(watch, RunMethods.SUBMIT, submission);
    } catch (StatusRuntimeException e) {
      if (watch.run.isEmpty() || !isLost(e)) {
        throw refusal(e);
      }
      return comeBack(watch, e);
    }
  }

  /**
   * Watches a run, starting with the oldest output that is still kept.
   *
   * @param run its name; empty for the latest
   */
  public int attach(String run, Watcher watcher) throws SubmissionException {
    Watch watch = new Watch(watcher);
    watch.run = run;
    try {
      return attach(watch);
    } catch (StatusRuntimeException e) {
      if (watch.position == 0 || !isLost(e)) {
        throw refusal(e);
      }
      return comeBack(watch, e);
    }
  }

  /**
   * Asks a run to stop gracefully.
   *
   * @param run its name; empty for the latest
   */
  public Stopped stop(String run) throws SubmissionException {
    try {
      Stopping stopping =
          ClientCalls.blockingUnaryCall(
              channel,
              RunMethods.STOP,
              CallOptions.DEFAULT.withDeadlineAfter(patience.toMillis(), TimeUnit.MILLISECONDS),
              StopAsked.newBuilder().setRun(run).build());
      return new Stopped(stopping.getRun(), stopping.getOver());
    } catch (StatusRuntimeException e) {
      throw refusal(e);
    }
  }

  private int comeBack(Watch watch, StatusRuntimeException first) throws SubmissionException {
    StatusRuntimeException last = first;
    Duration pause = FIRST_PAUSE;
    long deadline = System.nanoTime() + patience.toNanos();
    while (System.nanoTime() < deadline && !channel.isShutdown()) {
      watch.watcher.lost(Reasons.of(last.getStatus()));
      Uninterruptibles.sleepUninterruptibly(pause);
      long before = watch.position;
      try {
        return attach(watch);
      } catch (StatusRuntimeException e) {
        if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
          throw new RunLostException("run " + watch.run + " ended when its node did", e);
        }
        if (!isLost(e)) {
          throw refusal(e);
        }
        last = e;
        boolean moved = watch.position > before;
        pause = moved ? FIRST_PAUSE : Comparators.min(pause.multipliedBy(2), LONGEST_PAUSE);
        deadline = moved ? System.nanoTime() + patience.toNanos() : deadline;
      }
    }
    throw new RunLostException(
        "run "
            + watch.run
            + " is out of reach ("
            + Reasons.of(last.getStatus())
            + "), and over if its node is",
        last);
  }

  private int attach(Watch watch) throws SubmissionException {
    return read(
        watch,
        RunMethods.ATTACH,
        Attachment.newBuilder().setRun(watch.run).setFrom(watch.position).build());
  }

  private <Q> int read(Watch watch, MethodDescriptor<Q, RunEvent> method, Q question)
      throws SubmissionException {
    Context.CancellableContext call = Context.current().withCancellation();
    Context before = call.attach();
    try {
      return watch.read(
          ClientCalls.blockingServerStreamingCall(channel, method, CallOptions.DEFAULT, question));
    } finally {
      call.detach(before);
      // Tells the server, which waits for this, that everything has arrived.
      call.cancel(null);
    }
  }

  private static boolean isLost(StatusRuntimeException e) {
    return e.getStatus().getCode() == Status.Code.UNAVAILABLE;
  }

  private static SubmissionException refusal(StatusRuntimeException e) {
    return new SubmissionException(Reasons.ofUnanswered(e.getStatus()), e);
  }

  /** Also ends a call that watches a run; the run continues. */
  @Override
  public void close() {
    channel.shutdownNow();
  }

  private static final class Watch {
    private final Watcher watcher;
    private String run = "";
    private long position;

    Watch(Watcher watcher) {
      this.watcher = watcher;
    }

    int read(Iterator<RunEvent> events) throws SubmissionException {
      while (events.hasNext()) {
        RunEvent event = events.next();
        switch (event.getEventCase()) {
          case ACCEPTED -> accept(event.getAccepted().getRun());
          case OUTPUT -> {
            long from = event.getOutput().getFrom();
            byte[] text = event.getOutput().getText().toByteArray();
            watcher.output(event.getOutput().getError(), text, Math.max(0, from - position));
            position = from + text.length;
          }
          case ENDED -> {
            return event.getEnded().getStatus();
          }
          case EVENT_NOT_SET -> throw new SubmissionException("the server speaks otherwise", null);
        }
      }
      throw new SubmissionException("the server ended the call without the run's status", null);
    }

    private void accept(String name) {
      if (!run.equals(name)) {
        run = name;
        watcher.accepted(name);
      }
    }
  }
}
