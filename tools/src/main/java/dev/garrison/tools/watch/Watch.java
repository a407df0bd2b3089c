package dev.garrison.tools.watch;

import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.Option;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.pages.PageServer;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;

/** Serves the page of a run until a signal comes. */
public final class Watch extends ConsoleProgram {
  private static final CommandSyntax SYNTAX =
      new CommandSyntax(
          "garrison watch DIR",
          "Shows the run in a folder in the browser, while it trains or afterwards, and serves /metrics for Prometheus and /healthz. The page opens only at the secret address that is printed.\n\nOptions:",
          "",
          "DIR");
  private static final Option<String> SERVE =
      SYNTAX
          .one("serve", "HOST:PORT", "where to listen; default: a free port of 127.0.0.1")
          .orElse("127.0.0.1:0");
  private static final Option<String> MONITOR =
      SYNTAX.one(
          "monitor",
          "HOST:PORT",
          "also serve /metrics and /healthz, and nothing else, at an address that other machines may reach");
  private static final Option<Duration> STALLED_AFTER =
      SYNTAX
          .duration("stalled-after", "TIME", "a run without a step for so long is stalled")
          .orElse("1m");

  private Watch() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    exit(() -> run(StopSignal.install(), words));
  }

  static int run(StopSignal stop, String... words) throws InterruptedException {
    return SYNTAX.<InterruptedException>run(words, arguments -> perform(stop, arguments));
  }

  private static int perform(StopSignal stop, Arguments arguments)
      throws IOException, InterruptedException {
    Path dir = UserPath.parse(arguments.operand(0, "DIR", "name the folder of a run"));
    Monitor monitor = new Monitor(dir, STALLED_AFTER.get(arguments), Clock.systemUTC());
    if (monitor.status().isEmpty()) {
      SavedRun.read(dir);
    }
    Optional<MonitorPort> port =
        MONITOR.isGiven(arguments)
            ? Optional.of(new MonitorPort(MONITOR.get(arguments), monitor.routes()))
            : Optional.empty();
    try (PageServer server =
        new PageServer(
            SERVE.get(arguments),
            dir,
            dir,
            folder ->
                RunPage.of(
                    folder, Files.isSameFile(folder, dir) ? monitor.status() : Optional.empty()),
            file -> false,
            monitor.routes())) {
      System.out.println(server.url());
      stop.await();
    } finally {
      port.ifPresent(MonitorPort::close);
    }
    return 0;
  }
}
