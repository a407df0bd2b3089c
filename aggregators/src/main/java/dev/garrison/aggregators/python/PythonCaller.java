package dev.garrison.aggregators.python;

import com.google.common.base.Suppliers;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;

/**
 * The Python program that this JVM works for, and whose functions it calls back. Any thread; calls
 * take turns.
 */
public final class PythonCaller {
  /** Names the folder of the connection, in a program that Python has started. */
  private static final String VARIABLE = "GARRISON_PYTHON_CALLER";

  private static final Supplier<PythonCaller> OF_PROCESS = Suppliers.memoize(PythonCaller::connect);
  private static final ThreadLocal<PythonCaller> OF_THREAD = ThreadLocal.withInitial(OF_PROCESS);

  /** Writes requests, and reads their answers whole. */
  @FunctionalInterface
  public interface Call<T> {
    /** Has the connection to itself. */
    T through(PythonConnection python) throws IOException;
  }

  private final PythonConnection connection;
  private Object loaded;

  /** What Python has said of its current task, by its type. */
  private final Map<Class<?>, Object> ofTask = new ConcurrentHashMap<>();

  /** Held while a message is under way. It guards the next three fields. */
  private final ReentrantLock wire = new ReentrantLock();

  private Optional<PythonConnection> spare = Optional.empty();
  private boolean hasFailed;

  /** What made this side break off a call; null if nothing has. */
  private Throwable brokenBy;

  /** Whether Python waits for this side's calls, and not for its answers. */
  private final boolean leads;

  private PythonCaller(PythonConnection connection, boolean leads) {
    this.connection = connection;
    this.leads = leads;
  }

  /**
   * The caller that this thread serves, or else the one that started this process.
   *
   * @throws UserException if there is none
   */
  public static PythonCaller current() {
    return OF_THREAD.get();
  }

  /** Whether a Python program has started this process. */
  public static boolean exists() {
    return System.getenv(VARIABLE) != null;
  }

  /** Sends this thread's calls to the connection whose requests it answers. */
  public static void serve(PythonConnection connection) {
    OF_THREAD.set(new PythonCaller(connection, false));
  }

  private static PythonCaller connect() {
    String folder = System.getenv(VARIABLE);
    if (folder == null) {
      throw new UserException(
          "python: only a Python program has this code; call garrison.simulate, garrison.redteam or garrison.advise there");
    }
    try {
      return new PythonCaller(new PythonConnection(Path.of(folder)), true);
    } catch (IOException e) {
      throw gone(e);
    }
  }

  /**
   * Makes a call. Either side answers a failure of its own by closing the connection, since the
   * other would wait for the rest of a message. A call that has written nothing may fail freely.
   *
   * @throws UserException if the connection is closed, with the cause if it lies on this side
   */
  public synchronized <T> T call(Call<T> call) {
    return through(() -> connection, call);
  }

  /**
   * Makes a call that concerns only what Python stores. It needs no turn, and after a failure it
   * takes the spare connection.
   */
  <T> T callMemory(Call<T> call) {
    return through(() -> hasFailed ? spare.orElse(connection) : connection, call);
  }

  private <T> T through(Supplier<PythonConnection> chosen, Call<T> call) {
    wire.lock();
    try {
      return exchange(chosen.get(), call);
    } finally {
      wire.unlock();
    }
  }

  private <T> T exchange(PythonConnection python, Call<T> call) {
    long written = python.written();
    try {
      return call.through(python);
    } catch (IOException e) {
      hasFailed = true;
      throw brokenBy == null ? gone(e) : new UserException(Reason.of(brokenBy), brokenBy);
    } catch (RuntimeException | Error e) {
      if (leads && !hasFailed && python.written() != written) {
        breakOff(e);
      }
      throw e;
    }
  }

  private void breakOff(Throwable cause) {
    hasFailed = true;
    brokenBy = cause;
    try {
      connection.close();
    } catch (IOException e) {
      cause.addSuppressed(e);
    }
  }

  /** Whether a call has failed halfway, so that no further one can be made. */
  public boolean hasFailed() {
    wire.lock();
    try {
      return hasFailed;
    } finally {
      wire.unlock();
    }
  }

  /**
   * Works out the answer to a question that Python has asked within a call. Other threads may use
   * its memory meanwhile, since the work may wait for them.
   */
  public <T> T meanwhile(Supplier<T> work) {
    int holds = wire.getHoldCount();
    for (int k = 0; k < holds; k++) {
      wire.unlock();
    }
    try {
      return work.get();
    } finally {
      for (int k = 0; k < holds; k++) {
        wire.lock();
      }
    }
  }

  /** Returns a fact about Python's model and data, for which only the first caller asks. */
  public <T> T ofTask(Class<T> type, Call<T> question) {
    // A thread that has the turn may be waiting for this one, so a known fact must not need it
    Object known = ofTask.get(type);
    return type.cast(known != null ? known : askOnce(type, question));
  }

  private synchronized Object askOnce(Class<?> type, Call<?> question) {
    if (!ofTask.containsKey(type)) {
      ofTask.put(type, call(question));
    }
    return ofTask.get(type);
  }

  /** Forgets the model and data, between two commands of one process. */
  public synchronized void forgetTask() {
    ofTask.clear();
    loaded = null;
    call(_ -> {
      if (spare.isPresent()) {
        spare.get().close();
      }
      spare = Optional.empty();
      return spare;
    });
  }

  /** Opens a second connection, through which a run can save its state after a call has failed. */
  public void openSpare() {
    call(python -> {
      python.writeText("spare");
      python.flush();
      spare = Optional.of(new PythonConnection(Path.of(python.readText())));
      return spare;
    });
  }

  /** Returns Python's answer to a question about the function or object of that name. */
  public int ask(String question, String name, int... arguments) {
    return call(python -> {
      python.writeText(question);
      python.writeText(name);
      python.writeInts(arguments);
      python.flush();
      return python.readInt();
    });
  }

  /** Notes which weights Python's model is to have; true if it has others so far. */
  public synchronized boolean switchTo(Object weights) {
    boolean differs = !weights.equals(loaded);
    loaded = weights;
    return differs;
  }

  private static UserException gone(IOException cause) {
    return new UserException("the Python program has failed or ended; see its own error", cause);
  }
}
