package dev.garrison.aggregators.python;

import dev.garrison.core.state.State;
import dev.garrison.core.state.TypedStateful;
import java.io.IOException;
import java.lang.ref.Cleaner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Names what one worker of one run remembers in {@code memories.py}: its client's state, and its
 * changes to the module and the data. The contents never come to the JVM. Thread-safe.
 */
public final class ClientMemory implements TypedStateful, AutoCloseable {
  /** The name of its {@link Stored} value. Up to run format 9, a vector with the contents. */
  public static final String KEY = "client-memory";

  private static final int NO_WORKER = -1;
  private static final long NONE = 0;
  private static final AtomicLong NUMBERS = new AtomicLong();
  private static final ScopedValue<ClientMemory> COMPUTING = ScopedValue.newInstance();
  private static final ClientMemory OF_SERVER = empty(NO_WORKER);

  /** The numbers of the memories that Python may drop. */
  private static final Queue<Long> RELEASED = new ConcurrentLinkedQueue<>();

  /** An attack is never closed, so the garbage collector releases its colluders' memories. */
  private static final class Cleaning {
    static final Cleaner CLEANER = Cleaner.create();
  }

  /**
   * Where the contents lie at one moment.
   *
   * @param file a file of their own, which the receiver deletes; or a checkpoint's archive
   * @param entry their name in the archive; empty for a file of their own
   */
  public record Stored(String file, String entry) {}

  private final long number;
  private final long run;
  private final int worker;
  private final boolean isTrial;

  private volatile long step;

  /** Null until Python has heard of it. */
  private Cleaner.Cleanable release;

  private ClientMemory(long number, long run, int worker, boolean isTrial) {
    this.number = number;
    this.run = run;
    this.worker = worker;
    this.isTrial = isTrial;
  }

  /**
   * Begins with nothing remembered.
   *
   * @param run from {@link #newRun}, the same for all workers of a run
   */
  public ClientMemory(long run, int worker) {
    this(NUMBERS.incrementAndGet(), run, worker, false);
  }

  /** Returns a number that no other run of this process has. */
  public static long newRun() {
    return NUMBERS.incrementAndGet();
  }

  /** Returns one that is empty at each use. */
  public static ClientMemory empty(int worker) {
    return new ClientMemory(NONE, NONE, worker, true);
  }

  /** Returns an empty one for the server's own work. */
  public static ClientMemory ofServer() {
    return OF_SERVER;
  }

  /** Returns one for a trial, whose changes do not reach this one. */
  public ClientMemory forTrial() {
    ClientMemory trial = new ClientMemory(number, run, worker, true);
    trial.enter(step);
    return trial;
  }

  /** Notes the step that its worker is about to compute, from 0. */
  public void enter(long step) {
    this.step = step;
  }

  /** Does some work in this thread, all of whose gradients are this worker's. */
  public <T> T computing(Supplier<T> work) {
    return ScopedValue.where(COMPUTING, this).call(work::get);
  }

  /** Returns that of the worker for which this thread is {@link #computing}, or the server's. */
  public static ClientMemory current() {
    return COMPUTING.orElse(OF_SERVER);
  }

  /** Writes its name into a request. */
  public synchronized void write(PythonConnection python) throws IOException {
    if (release == null && !isTrial) {
      long own = number;
      release = Cleaning.CLEANER.register(this, () -> RELEASED.add(own));
    }
    python.writeLongs(number, run, worker, isTrial ? 1 : 0, step);
  }

  /** Writes the request to drop the released memories, if there are any. It has no answer. */
  public static void writeReleased(PythonConnection python) throws IOException {
    List<Long> numbers = new ArrayList<>();
    for (Long next = RELEASED.poll(); next != null; next = RELEASED.poll()) {
      numbers.add(next);
    }
    if (!numbers.isEmpty()) {
      python.writeText("drop-memories");
      python.writeLongs(numbers.stream().mapToLong(Long::longValue).toArray());
    }
  }

  private synchronized boolean isKnownToPython() {
    return release != null;
  }

  @Override
  public State save() {
    State state = new State();
    if (!isKnownToPython()) {
      return state;
    }
    String file =
        PythonCaller.current()
            .callMemory(python -> {
              python.writeText("store-memory");
              write(python);
              python.flush();
              return python.readText();
            });
    return file.isEmpty() ? state : state.putValue(KEY, new Stored(file, ""));
  }

  @Override
  public void load(State state) {
    // Elsewhere the state may come from another party, which must not name a file
    if (!PythonCaller.exists() || !state.names().contains(KEY)) {
      return;
    }
    float[] contents = state.vectors().get(KEY);
    Optional<Stored> stored = contents == null ? state.find(KEY, Stored.class) : Optional.empty();
    PythonCaller.current()
        .call(python -> {
          python.writeText(stored.isPresent() ? "restore-memory" : "migrate-memory");
          write(python);
          if (stored.isPresent()) {
            python.writeText(stored.get().file());
            python.writeText(stored.get().entry());
            python.flush();
          } else {
            python.writeInts(contents.length);
            python.writeRows(contents);
          }
          return python.readInt();
        });
  }

  /** Lets Python drop the contents. */
  @Override
  public synchronized void close() {
    if (release != null) {
      release.clean();
    }
  }
}
