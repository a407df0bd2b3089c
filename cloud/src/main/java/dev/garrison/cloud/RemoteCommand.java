package dev.garrison.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import dev.garrison.core.Failure;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.process.Tether;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/**
 * A command that runs on many machines at a time. What each says is printed as it comes, every line
 * behind the machine's address.
 *
 * @param ssh comes to the machines
 * @param command for the shell there
 * @param input what the command reads
 */
record RemoteCommand(SshClient ssh, String command, String input) {
  private static final Logger LOG = LogManager.getLogger();

  /** As many connections at a time as {@code bin/deploy} makes. */
  private static final int AT_ONCE = 16;

  /**
   * Runs it to its end everywhere.
   *
   * @return exit status: 0 if it was that on every machine
   */
  int run(List<Machine> machines) throws InterruptedException {
    // First: a machine without an address is to be told before any other does something
    List<String> hosts = machines.stream().map(ssh.addresses()::of).toList();
    Set<Process> running = ConcurrentHashMap.newKeySet();
    List<Callable<Integer>> calls = new ArrayList<>();
    machines.forEach(machine -> calls.add(() -> run(machine, running)));
    List<String> failed = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try (AtSignal ended = new AtSignal(() -> running.forEach(p -> p.toHandle().destroy()))) {
      List<Future<Integer>> statuses = threads.invokeAll(calls);
      for (int i = 0; i < statuses.size(); i++) {
        int status = status(statuses.get(i));
        if (status != 0) {
          failed.add(hosts.get(i) + " (status " + status + ")");
        }
      }
    } finally {
      threads.shutdown();
    }
    if (failed.isEmpty()) {
      return 0;
    }
    System.out.flush();
    System.err.printf(
        "error: failed on %d of %s: %s%n",
        failed.size(), Machine.count(machines.size()), String.join(", ", failed));
    return Failure.STATUS;
  }

  private int run(Machine machine, Set<Process> running) throws IOException, InterruptedException {
    String prefix = ssh.addresses().of(machine) + "| ";
    Process process = Tether.start(new ProcessBuilder(ssh.words(machine, command)));
    running.add(process);
    Thread errors = new Thread(() -> print(process.errorReader(UTF_8), prefix, System.err));
    errors.start();
    try (OutputStream in = process.getOutputStream()) {
      in.write(input.getBytes(UTF_8));
    } catch (IOException e) {
      LOG.debug("{} ended before it had read all", machine.id(), e);
    }
    print(process.inputReader(UTF_8), prefix, System.out);
    errors.join();
    int status = process.waitFor();
    running.remove(process);
    return status;
  }

  private static void print(BufferedReader lines, String prefix, PrintStream to) {
    lines.lines().forEach(line -> to.println(prefix + line));
  }

  private int status(Future<Integer> ended) throws InterruptedException {
    try {
      return ended.get();
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(e.getCause());
      // Java names the program once more, and a number
      String reason =
          Reason.of(e.getCause())
              .replaceFirst("^Cannot run program .*error: \\d+ \\((.*)\\) *$", "$1");
      throw UserException.option("ssh", ssh.program(), "cannot be run: " + reason)
          .withRemedy("install OpenSSH's client, or say where it is")
          .because(e);
    }
  }
}
