package dev.garrison.tools.sweep.store;

import com.google.common.collect.Lists;
import dev.garrison.runner.internal.FolderLock;
import dev.garrison.runner.pages.Html;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
  private static final double SECONDS_BETWEEN_LINES = 10;

  private static final class Slot {
    final List<String> command;
    Process process;
    long progress = -1;
    int strikes;
    long started;

    Slot(List<String> command) {
      this.command = command;
    }

    boolean isAlive() {
      return process != null && process.isAlive();
    }
  }

  private final List<Slot> slots;
  private final List<StoredRun> open;
  private final int all;
  private final int wanted;
  private final long start = System.nanoTime();
  private double said;

  /** The commands are an {@link Engine}'s. */
  public Supervisor(List<List<String>> commands, List<StoredRun> runs) {
    this.slots = commands.stream().map(Slot::new).toList();
    this.open = new ArrayList<>(runs.stream().filter(StoredRun::isOpen).toList());
    this.all = runs.size();
    this.wanted = open.size();
  }

  /** Returns when no run is left, all commands are given up, or a stop is asked for. */
  public void run(StopSignal stop) throws IOException, InterruptedException {
    while (!open.isEmpty() && !stop.isAsked()) {
      if (!slots.stream().allMatch(Slot::isAlive) && hasUnclaimed() && !restart()) {
        System.err.printf(
            "warn: giving up: every process ended %d times without progress; %d runs are left, like %s%n",
            STRIKES, open.size(), open.get(0).folder());
        return;
      }
      if (!stop.await(GLANCE_MILLIS) && open.removeIf(run -> !run.isOpen())) {
        say();
      }
    }
  }

  /** From the end, where workers look last: a look takes the claim for a moment. */
  private boolean hasUnclaimed() throws IOException {
    for (StoredRun run : Lists.reverse(open)) {
      Optional<FolderLock> claim = run.claim();
      if (claim.isPresent()) {
        claim.get().close();
        if (run.isOpen()) {
          return true;
        }
      }
    }
    return false;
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
                    || (slot.process != null
                        && Set.of(2, 127, UNREACHABLE).contains(slot.process.exitValue())
                        && System.nanoTime() - slot.started < SETTLED.toNanos())
                ? slot.strikes + 1
                : 0;
        slot.progress = progress;
        if (slot.process != null && slot.process.exitValue() != 0) {
          System.err.printf(
              "warn: a process ended with status %d; its run resumes in another%n",
              slot.process.exitValue());
        }
        if (slot.strikes < STRIKES) {
          slot.started = System.nanoTime();
          slot.process =
              new ProcessBuilder(slot.command)
                  .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                  .redirectError(ProcessBuilder.Redirect.INHERIT)
                  .start();
        }
      }
      any |= slot.strikes < STRIKES;
    }
    return any;
  }

  /** A host that SSH cannot reach gets a while to come back. */
  private static boolean hasRested(Slot slot) {
    return slot.process == null
        || slot.process.exitValue() != UNREACHABLE
        || System.nanoTime() - slot.started > OUTAGE.toNanos();
  }

  private void say() {
    double seconds = (System.nanoTime() - start) / 1e9;
    if (open.isEmpty() || seconds - said >= SECONDS_BETWEEN_LINES) {
      said = seconds;
      System.err.printf(
          "%d of %d runs after %s%s%n",
          all - open.size(),
          all,
          Html.duration(seconds),
          open.isEmpty()
              ? ""
              : ", about "
                  + Html.duration(secondsLeft(seconds, wanted - open.size(), wanted, slots.size()))
                  + " left");
    }
  }

  /** One process has just ended a run. Those of the others count as half done. */
  static double secondsLeft(double spent, int done, int wanted, int processes) {
    double progress = done + Math.min(processes - 1, wanted - done) / 2.0;
    return spent / progress * (wanted - progress);
  }

  /** Has the processes save and end, and waits for that. */
  @Override
  public void close() throws IOException {
    List<Process> alive = slots.stream().filter(Slot::isAlive).map(slot -> slot.process).toList();
    for (Process process : alive) {
      process.getOutputStream().close();
    }
    alive.forEach(process -> process.onExit().join());
  }
}
