package dev.garrison.compare.sweep.store;

import com.google.common.collect.Lists;
import dev.garrison.runner.process.FolderLock;
import dev.garrison.runner.trainers.StopSignal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Keeps processes at work until every run of a stage has ended. A run whose process died goes to
 * the next one. One thread.
 */
public final class Supervisor implements AutoCloseable {
  /** Starts in a row after which a command is given up, if no run has got any further meanwhile. */
  private static final int STRIKES = 3;

  private static final Duration SETTLED = Duration.ofMinutes(2);
  private static final Duration OUTAGE = Duration.ofSeconds(20);
  private static final int UNREACHABLE = 255;
  private static final long GLANCE_MILLIS = 250;
  private static final int SIGNALLED = 128;
  private static final int KILLED = SIGNALLED + 9;

  /**
   * A process's way through the list.
   *
   * @param status its exit status, or 0 if it is through and lives on
   * @param input closing it has the process save and end
   */
  public record Work(CompletableFuture<Integer> status, Closeable input) {}

  /** Sets a process to work on the list. */
  @FunctionalInterface
  public interface Starter {
    /** Does not wait for the process. */
    Work start() throws IOException;

    /** Starts a new process each time. */
    static Starter of(List<String> command) {
      return () -> {
        Process process =
            new ProcessBuilder(command)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        return new Work(process.onExit().thenApply(Process::exitValue), process.getOutputStream());
      };
    }
  }

  private static final class Slot {
    final Starter starter;
    Work work;
    long progress = -1;
    int strikes;
    long started;

    Slot(Starter starter) {
      this.starter = starter;
    }

    boolean isAlive() {
      return work != null && !work.status().isDone();
    }

    int status() {
      return work.status().join();
    }
  }

  private final List<Slot> slots;
  private final Deque<StoredRun> open;
  private final boolean retries;
  private final Consumer<String> warnings;
  private final Semaphore events = new Semaphore(0);

  /** Without {@code retries}, a run whose process died fails, and ends the work. */
  public Supervisor(
      List<Starter> starters, List<StoredRun> runs, boolean retries, Consumer<String> warnings) {
    this.slots = starters.stream().map(Slot::new).toList();
    this.open = new ArrayDeque<>(runs);
    this.retries = retries;
    this.warnings = warnings;
  }

  /** Returns when no run is left, all commands are given up, or a stop is asked for. */
  public void run(StopSignal stop) throws IOException, InterruptedException {
    stop.whenAsked(events::release);
    while (hasOpen() && !stop.isAsked()) {
      if (!retries && failAbandoned()) {
        return;
      }
      if (!slots.stream().allMatch(Slot::isAlive)
          && unclaimed(run -> true).isPresent()
          && !restart()) {
        warnings.accept(
            "warn: giving up: every process ended %d times without progress; %d runs are left, like %s"
                .formatted(STRIKES, open.size(), open.getFirst().folder()));
        return;
      }
      if (events.tryAcquire(GLANCE_MILLIS, TimeUnit.MILLISECONDS)) {
        events.drainPermits();
      }
    }
  }

  private boolean hasOpen() {
    while (!open.isEmpty() && !open.getFirst().isOpen()) {
      open.removeFirst();
    }
    return !open.isEmpty();
  }

  /** From the end, where workers look last: a look takes the claim for a moment. */
  private Optional<StoredRun> unclaimed(Predicate<StoredRun> among) throws IOException {
    open.removeIf(run -> !run.isOpen());
    for (StoredRun run : Lists.reverse(open.stream().filter(among).toList())) {
      Optional<FolderLock> claim = run.claim();
      if (claim.isPresent()) {
        claim.get().close();
        if (run.isStillOpen()) {
          return Optional.of(run);
        }
      }
    }
    return Optional.empty();
  }

  /** Fails a run whose process died; returns whether there was one. */
  private boolean failAbandoned() throws IOException {
    for (Slot slot : slots) {
      if (slot.work != null && !slot.isAlive() && slot.status() != 0) {
        Optional<StoredRun> begun =
            unclaimed(run -> Files.exists(run.folder().resolve(StoredRun.LOG)));
        if (begun.isPresent()) {
          begun.get().fail("the process that made it " + death(slot.status()), "");
          return true;
        }
      }
    }
    return false;
  }

  private static String death(int status) {
    if (status == KILLED) {
      return "was killed (signal 9); if memory ran out, lower --processes";
    }
    return status > SIGNALLED
        ? "ended by signal " + (status - SIGNALLED)
        : "ended with status " + status;
  }

  /** Returns whether any command is left. */
  private boolean restart() throws IOException {
    boolean any = false;
    for (Slot slot : slots) {
      if (slot.strikes < STRIKES && !slot.isAlive() && hasRested(slot)) {
        long progress =
            open.size()
                + open.stream()
                    .mapToLong(run -> run.folder().resolve("checkpoint").toFile().lastModified())
                    .sum();
        // Other processes' progress says nothing for one that cannot start, or has other files
        slot.strikes =
            progress == slot.progress
                    || (slot.work != null
                        && Set.of(2, 127, UNREACHABLE).contains(slot.status())
                        && System.nanoTime() - slot.started < SETTLED.toNanos())
                ? slot.strikes + 1
                : 0;
        slot.progress = progress;
        if (slot.work != null && slot.status() != 0) {
          warnings.accept(
              "info: a process ended with status %d; its run resumes in another"
                  .formatted(slot.status()));
        }
        if (slot.strikes < STRIKES) {
          slot.started = System.nanoTime();
          slot.work = slot.starter.start();
          var unused = slot.work.status().thenRun(events::release);
        }
      }
      any |= slot.strikes < STRIKES;
    }
    return any;
  }

  /** A host that SSH cannot reach gets a while to come back. */
  private static boolean hasRested(Slot slot) {
    return slot.work == null
        || slot.status() != UNREACHABLE
        || System.nanoTime() - slot.started > OUTAGE.toNanos();
  }

  /** Has the processes save and end, and waits for that. */
  @Override
  public void close() throws IOException {
    List<Slot> alive = slots.stream().filter(Slot::isAlive).toList();
    for (Slot slot : alive) {
      slot.work.input().close();
    }
    alive.forEach(Slot::status);
  }
}
