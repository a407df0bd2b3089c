package dev.garrison.compare.sweep.store;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.AbstractIterator;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.apache.logging.log4j.LogManager;

/**
 * Keeps this machine's workers from one batch to the next, since a new process needs seconds to
 * load, check and compile. A worker reads its lists from standard input, and says on standard
 * output when it is through with one. Thread-safe.
 */
public final class KeptProcesses implements AutoCloseable {
  /** The argument by which a program knows that it is to work on {@link #lists}. */
  public static final String ARGUMENT = "lists";

  private static final String THROUGH = "through with the list";

  private final Class<?> main;
  private final List<Worker> workers = new ArrayList<>();
  private List<String> command = List.of();

  /** Starts no process yet. */
  public KeptProcesses(Class<?> main) {
    this.main = main;
  }

  /**
   * Returns the lists of a worker process, whose iterator waits for each and never ends.
   *
   * @param atEnd called on another thread when standard input ends
   */
  public static Iterator<Path> lists(Runnable atEnd) {
    BlockingQueue<String> ordered = new LinkedBlockingQueue<>();
    follow(new BufferedReader(new InputStreamReader(System.in, UTF_8)), ordered::add, atEnd);
    return new AbstractIterator<>() {
      private boolean begun;

      @Override
      protected Path computeNext() {
        if (begun) {
          System.out.println(THROUGH);
          System.out.flush();
        }
        begun = true;
        return Path.of(URI.create(Uninterruptibles.takeUninterruptibly(ordered)));
      }
    };
  }

  private static void follow(BufferedReader text, Consumer<String> lines, Runnable atEnd) {
    Runnable reading =
        () -> {
          try (text) {
            for (String line = text.readLine(); line != null; line = text.readLine()) {
              lines.accept(line);
            }
          } catch (IOException e) {
            LogManager.getLogger().debug("the other process counts as ended", e);
          }
          atEnd.run();
        };
    Thread thread = new Thread(reading, "worker-lines");
    thread.setDaemon(true);
    thread.start();
  }

  /** The number of processes that are there. */
  public synchronized int size() {
    return (int) workers.stream().filter(Worker::isUsable).count();
  }

  /** Returns how each of so many processes, which share the cores, begins with a list. */
  public Supervisor.Starter starter(Path list, int processes) throws IOException {
    List<String> wanted = Engine.localCommand(main, List.of(ARGUMENT), processes);
    if (!wanted.equals(command) || size() > processes) {
      close();
      command = wanted;
    }
    return () -> start(list);
  }

  private synchronized Supervisor.Work start(Path list) throws IOException {
    Optional<Worker> idle =
        workers.stream().filter(worker -> worker.isUsable() && worker.status.isDone()).findAny();
    if (idle.isPresent()) {
      return idle.get().begin(list);
    }
    Worker worker =
        new Worker(
            new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start());
    workers.add(worker);
    return worker.begin(list);
  }

  /** Ends the processes, and waits for that. A later batch gets new ones. */
  @Override
  public synchronized void close() throws IOException {
    for (Worker worker : workers) {
      worker.end();
    }
    workers.forEach(worker -> worker.process.onExit().join());
    workers.clear();
  }

  private static final class Worker {
    private final Process process;
    private volatile boolean ended;

    /** That of the latest list: 0 once the worker is through with it, unless its process ends. */
    private volatile CompletableFuture<Integer> status = CompletableFuture.completedFuture(0);

    Worker(Process process) {
      this.process = process;
      follow(process.inputReader(UTF_8), this::heard, () -> {});
    }

    private void heard(String line) {
      if (line.endsWith(THROUGH)) {
        status.complete(0);
      }
    }

    boolean isUsable() {
      return !ended && process.isAlive();
    }

    Supervisor.Work begin(Path list) {
      CompletableFuture<Integer> own = new CompletableFuture<>();
      status = own;
      var unused = process.onExit().thenAccept(gone -> own.complete(gone.exitValue()));
      try {
        process.getOutputStream().write((list.toUri() + "\n").getBytes(UTF_8));
        process.getOutputStream().flush();
      } catch (IOException e) {
        LogManager.getLogger().debug("the process has ended, which its status tells", e);
      }
      return new Supervisor.Work(own, this::end);
    }

    void end() throws IOException {
      ended = true;
      if (process.isAlive()) {
        process.getOutputStream().close();
      }
    }
  }
}
