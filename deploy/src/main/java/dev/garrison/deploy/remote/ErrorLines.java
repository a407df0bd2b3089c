package dev.garrison.deploy.remote;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.ImmutableList;
import dev.garrison.core.Reason;
import dev.garrison.core.process.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;

/**
 * Collects messages from a host, mainly from its standard error. Keeps the last lines and, after
 * {@link #forward}, passes on new ones, but no more than a person can read. Any thread.
 */
final class ErrorLines {
  /**
   * What bootstrap.sh writes to standard error before it starts a node. It counts as {@link
   * #forward}: the node's first lines may be read before anything on standard output is.
   */
  static final String START = "garrison: the node starts";

  private static final int KEPT = 20;
  private static final int MOST_IN_A_WHILE = 100;
  private static final long WHILE_NANOS = TimeUnit.SECONDS.toNanos(10);
  // Messages that the JVM and TensorFlow always print, as in bin/launch, and those that a JVM
  // prints after the reason why it does not start
  private static final Pattern NOISE =
      Pattern.compile(
          "WARNING: Using incubator modules.*|WARNING: All log messages before absl.*"
              + "|I0000 .*mlir_graph_optimization_pass.*"
              + "|.*Unable to register cu(FFT|DNN|BLAS) factory: .*already been registered"
              + "|.*failed call to cuInit: .*(\\(303\\)|CUDA_ERROR_NO_DEVICE).*"
              + "|Error: Could not create the Java Virtual Machine\\."
              + "|Error: A fatal exception has occurred\\. Program will exit\\.");

  private final EvictingQueue<String> kept = EvictingQueue.create(KEPT);
  private final Consumer<String> listener;
  private final LongSupplier nanos;
  private final CountDownLatch ended = new CountDownLatch(1);
  private boolean forwarded;
  private long since;
  private int told;
  private int untold;

  /** Starts to read, on its own thread. */
  ErrorLines(InputStream stream, Consumer<String> listener) {
    this(stream, listener, System::nanoTime);
  }

  ErrorLines(InputStream stream, Consumer<String> listener, LongSupplier nanos) {
    this.listener = listener;
    this.nanos = nanos;
    this.since = nanos.getAsLong();
    Daemons.start("standard error of a host", () -> read(stream));
  }

  /** Passes new lines on to the listener from now on. */
  synchronized void forward() {
    forwarded = true;
  }

  /**
   * Returns the last lines. Waits only so long for the end of the stream, since a program left
   * behind may keep it open.
   */
  ImmutableList<String> last(Duration patience) throws InterruptedException {
    ended.await(patience.toNanos(), TimeUnit.NANOSECONDS);
    synchronized (this) {
      return ImmutableList.copyOf(kept);
    }
  }

  private void read(InputStream stream) {
    try (HostLines lines = new HostLines(stream)) {
      for (Optional<String> line = lines.next(); line.isPresent(); line = lines.next()) {
        add(line.get());
      }
    } catch (IOException e) {
      add("what the host says cannot be read: " + Reason.of(e));
    } finally {
      ended.countDown();
    }
  }

  /** Adds a line from any source. */
  synchronized void add(String line) {
    if (line.endsWith(START)) {
      forward();
      return;
    }
    if (line.isBlank() || NOISE.matcher(line).matches()) {
      return;
    }
    kept.add(line);
    if (!forwarded) {
      return;
    }
    if (nanos.getAsLong() - since > WHILE_NANOS) {
      if (untold > 0) {
        listener.accept(untold + " lines left out");
      }
      since = nanos.getAsLong();
      told = 0;
      untold = 0;
    }
    if (told < MOST_IN_A_WHILE) {
      told++;
      listener.accept(line);
    } else {
      untold++;
    }
  }
}
