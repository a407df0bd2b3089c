package dev.garrison.tools.watch;

import dev.garrison.core.cli.Arguments;
import dev.garrison.core.cli.HelpText;
import dev.garrison.core.cli.OptionSet;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.internal.Terminal;
import dev.garrison.runner.pages.PageServer;
import dev.garrison.runner.pages.RunPage;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.tools.common.RunFolders;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** Serves the page of a run until a signal comes. */
public final class Watch {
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
    Arguments arguments = Arguments.parse(options.options(), List.of("DIR"), words);
    if (arguments.has("help")) {
      System.out.print(
          HelpText.of(
              Terminal.pageWidth(),
              "garrison watch DIR",
              "Shows the run in a folder in the browser, while it trains or afterwards. Every user of this machine can open the page.\n\nOptions:",
              options.options(),
              ""));
      return 0;
    }
    Path dir = RunFolders.named(arguments);
    try (PageServer server =
        new PageServer(arguments.text("serve").orElse("127.0.0.1:0"), dir, dir, RunPage::of)) {
      System.out.println(server.url());
      stop.await();
    }
    return 0;
  }
}
