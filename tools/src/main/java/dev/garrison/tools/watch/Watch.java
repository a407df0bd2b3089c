package dev.garrison.tools.watch;

import dev.garrison.core.UserPath;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Parsers;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.pages.PageServer;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.runner.process.ConsoleLog;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Serves the page of a run until a signal comes. */
public final class Watch {
  static {
    ConsoleLog.select();
  }

  private Watch() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    Terminal.writeToItDirectly();
    System.exit(run(StopSignal.install(), words));
  }

  static int run(StopSignal stop, String... words) throws InterruptedException {
    return Program.<InterruptedException>run(() -> perform(stop, words));
  }

  private static int perform(StopSignal stop, String... words)
      throws IOException, InterruptedException {
    OptionSet options = OptionSet.withHelp();
    options.one("serve", "HOST:PORT", "where to listen; default: a free port of 127.0.0.1");
    options.one(
        "monitor",
        "HOST:PORT",
        "also serve /metrics and /healthz, and nothing else, at an address that other machines may reach");
    options.one("stalled-after", "TIME", "a run without a step for so long is stalled; default 1m");
    Arguments arguments = Arguments.parse(options.options(), List.of("DIR"), words);
    if (arguments.has("help")) {
      System.out.print(
          HelpText.of(
              Terminal.pageWidth(),
              "garrison watch DIR",
              "Shows the run in a folder in the browser, while it trains or afterwards, and serves /metrics for Prometheus and /healthz. The page opens only at the secret address that is printed.\n\nOptions:",
              options.options(),
              ""));
      return 0;
    }
    Path dir = UserPath.parse(arguments.operand(0, "DIR", "name the folder of a run"));
    Monitor monitor =
        new Monitor(
            dir,
            arguments.has("stalled-after")
                ? Parsers.duration(arguments, "stalled-after")
                : Duration.ofMinutes(1),
            Clock.systemUTC());
    if (monitor.status().isEmpty()) {
      SavedRun.read(dir);
    }
    Optional<MonitorPort> port =
        arguments.has("monitor")
            ? Optional.of(
                new MonitorPort(arguments.text("monitor").orElseThrow(), monitor.routes()))
            : Optional.empty();
    try (PageServer server =
        new PageServer(
            arguments.text("serve").orElse("127.0.0.1:0"),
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
