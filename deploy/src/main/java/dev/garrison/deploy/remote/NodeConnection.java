package dev.garrison.deploy.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.net.HostAndPort;
import dev.garrison.core.process.Daemons;
import dev.garrison.deploy.launchers.Launcher;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * One connection to a host, from the first command of its shell to the end of the node. The node
 * lives as long as the connection: it ends when its standard input ends, or when it has received
 * nothing for a while. {@link #run} blocks its thread; any thread may call the other methods.
 */
final class NodeConnection {
  private static final int BEAT_SECONDS = 10;
  private static final int ANSWER_SECONDS = 120;
  private static final int END_SECONDS = 15;
  private static final int GRACE_SECONDS = 3;
  private static final String MARK = "@garrison ";

  private final Node node;
  private final Distribution distribution;
  private final Listener listener;
  private final ScheduledExecutorService clock;
  private final Launcher launcher;
  private final String byHand;
  private final Process process;
  private final OutputStream in;
  private final ErrorLines said;
  // A timeout while an answer is awaited; regular signs of life once the node is up
  private Future<?> timer = CompletableFuture.completedFuture(null);
  private Phase phase = Phase.SHELL;
  private volatile String failure = "";
  private volatile String lost = "";

  /**
   * The progress of a host. It only moves forward, so a host cannot request the same thing twice.
   */
  private enum Phase {
    SHELL,
    INSTALLING,
    STARTING,
    TRUSTED,
    UP,
    DONE
  }

  /** Receives the events of a node, in the thread of {@link #run}. */
  interface Listener {
    /** The distribution is about to be sent. */
    void sending(long bytes);

    /** The host has everything it needs and starts the node. */
    void starting();

    /** The node is up. */
    void up();

    /**
     * The node has done what it was started for, and ends.
     *
     * @param result in one line; empty if it failed and would fail again
     */
    void done(Optional<String> result);

    /** The node's program printed a line; called by any thread. */
    void said(String line);
  }

  NodeConnection(
      Node node,
      Launcher launcher,
      Distribution distribution,
      Listener listener,
      ScheduledExecutorService clock)
      throws IOException {
    this.node = node;
    this.distribution = distribution;
    this.listener = listener;
    this.clock = clock;
    this.launcher = launcher;
    this.byHand = launcher.byHand(node.slot(), node.address().getHost());
    this.process = launcher.open(node.slot(), node.address().getHost());
    this.in = process.getOutputStream();
    this.said = new ErrorLines(process.getErrorStream(), listener::said);
  }

  /**
   * Starts the node and waits until it has ended.
   *
   * @return why it ended
   */
  Diagnosis run(Bootstrap bootstrap) throws InterruptedException {
    try (HostLines out = new HostLines(process.getInputStream())) {
      awaitAnswer();
      write(stream -> stream.write(bootstrap.script(node, distribution.jarSums()).getBytes(UTF_8)));
      for (Optional<String> line = out.next(); line.isPresent(); line = out.next()) {
        if (!line.get().startsWith(MARK)) {
          // From a login script, or from a JVM that explains here why it does not start
          said.add(line.get());
        } else if (phase == Phase.UP) {
          end(line.get().substring(MARK.length()));
        } else if (phase != Phase.DONE) {
          timer.cancel(false);
          act(line.get().substring(MARK.length()));
        }
      }
    } catch (IOException e) {
      lost = String.valueOf(e.getMessage());
    } catch (IllegalArgumentException e) {
      fail("said what is no key or port: " + e.getMessage());
    } finally {
      timer.cancel(false);
      end();
    }
    // Wait only briefly for a host that keeps the connection open
    if (!process.waitFor(END_SECONDS, TimeUnit.SECONDS)) {
      process.destroyForcibly();
    }
    int status = process.waitFor();
    return failure.isEmpty() ? diagnosis(status) : Diagnosis.lasting(failure);
  }

  /** Ends the node gracefully, by closing its standard input. */
  void end() {
    try {
      in.close();
    } catch (IOException e) {
      // The stream is closed all the same
      lost = String.valueOf(e.getMessage());
    }
  }

  /**
   * Ends the connection. The node then ends by itself, and a shell that is installing the
   * distribution removes the partial files. The connection's process is killed if it takes more
   * than a few seconds.
   */
  void cut() {
    // Through the handle: Process.destroy() would also close the output, and block while another
    // thread writes to it
    process.toHandle().destroy();
    Daemons.start("end of a connection", this::end);
    CompletableFuture.delayedExecutor(GRACE_SECONDS, TimeUnit.SECONDS).execute(this::kill);
  }

  /** Ends the connection at once. */
  void kill() {
    process.destroyForcibly();
  }

  /** The node's program says how it has ended. */
  private void end(String message) {
    if (message.startsWith("done ")) {
      phase = Phase.DONE;
      listener.done(Optional.of(message.substring("done ".length())));
    } else if (message.startsWith("broken ")) {
      phase = Phase.DONE;
      failure = message.substring("broken ".length());
      listener.done(Optional.empty());
    }
  }

  private void act(String message) throws IOException {
    int space = message.indexOf(' ');
    String word = space < 0 ? message : message.substring(0, space);
    String rest = message.substring(space + 1);
    switch (word) {
      case "send" -> {
        if (enters(Phase.INSTALLING, Phase.SHELL)) {
          Archive archive = distribution.archive(rest);
          long bytes = archive.size();
          listener.sending(bytes);
          write(stream -> {
            stream.write((bytes + "\n").getBytes(UTF_8));
            archive.send(stream);
          });
          awaitAnswer();
        }
      }
      case "run" -> {
        if (enters(Phase.STARTING, Phase.SHELL, Phase.INSTALLING)) {
          said.forward();
          listener.starting();
          awaitAnswer();
        }
      }
      case "credentials" -> {
        if (node.authority().isPresent() && enters(Phase.TRUSTED, Phase.STARTING)) {
          byte[] answer =
              (node.authority().get().certify(node.slot(), rest) + "\n").getBytes(UTF_8);
          write(stream -> stream.write(answer));
          awaitAnswer();
        }
      }
      case "up" -> {
        if (enters(Phase.UP, Phase.STARTING, Phase.TRUSTED)) {
          note(rest);
          listener.up();
          timer =
              clock.scheduleAtFixedRate(
                  () -> write(stream -> stream.write('\n')),
                  BEAT_SECONDS,
                  BEAT_SECONDS,
                  TimeUnit.SECONDS);
        }
      }
      case "failed" -> failure = rest;
      default -> fail("said something unknown: " + message);
    }
  }

  /** The node chooses only its port: it cannot send the parameter server to another host. */
  private void note(String port) throws IOException {
    if (node.book().isPresent()) {
      node.book()
          .get()
          .put(
              node.slot(),
              HostAndPort.fromParts(
                  launcher.locate(node.slot(), node.address().getHost()), Integer.parseInt(port)));
    }
  }

  private boolean enters(Phase next, Phase... from) {
    boolean inTurn = Arrays.asList(from).contains(phase);
    if (inTurn) {
      phase = next;
    } else {
      fail("said something out of turn");
    }
    return inTurn;
  }

  /** Writes something to the host. */
  private interface Writing {
    void to(OutputStream stream) throws IOException;
  }

  private void write(Writing writing) {
    try {
      synchronized (in) {
        writing.to(in);
        in.flush();
      }
    } catch (IOException e) {
      // The host may have explained why it closed the connection, so reading continues
      lost = String.valueOf(e.getMessage());
    }
  }

  private Diagnosis diagnosis(int status) throws InterruptedException {
    ImmutableList<String> last = said.last(Duration.ofSeconds(END_SECONDS));
    return Diagnosis.of(
        status,
        last.isEmpty() && !lost.isEmpty() ? ImmutableList.of(lost) : last,
        phase.compareTo(Phase.STARTING) >= 0,
        byHand);
  }

  private void awaitAnswer() {
    timer =
        clock.schedule(
            () -> fail("no answer for " + ANSWER_SECONDS + " s"), ANSWER_SECONDS, TimeUnit.SECONDS);
  }

  private void fail(String reason) {
    failure = reason;
    cut();
  }
}
