package dev.garrison.tools.site;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.net.HostAndPort;
import com.google.common.net.InetAddresses;
import dev.garrison.core.Failure;
import dev.garrison.core.cli.Program;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.notes.Degradation;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.trainers.StopSignal;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * {@code garrison site rehearse}: runs a script as several sites, and a server for them. The sites
 * share a working directory, so they start and finish one at a time. One thread.
 */
final class Rehearsal {
  private static final String LOOPBACK = "127.0.0.1";
  private static final long POLL_MILLIS = 50;

  /** Shells add this to a signal's number to get the exit status. */
  private static final int SIGNALLED = 128;

  /** The exit status of a run that did not do its work. */
  private static final int DEGRADED = 3;

  /** A site's script has ended badly. */
  private static final class Crash extends Exception {
    private static final long serialVersionUID = 1;
    private final ImmutableList<String> lastWords;

    Crash(RehearsedSite site, String problem) throws IOException {
      super("%s %s; its output is in %s".formatted(site.name(), problem, site.log()));
      lastWords = ImmutableList.copyOf(site.lastWords());
    }
  }

  private final RehearsalPlan plan;
  private final RehearsalFolder folder;
  private final StopSignal stop;
  private final List<RehearsedSite> sites = new ArrayList<>();
  private final List<ProcessGroup> started = new ArrayList<>();
  private final Set<String> warned = new HashSet<>();

  private Rehearsal(RehearsalPlan plan, RehearsalFolder folder, StopSignal stop) {
    this.plan = plan;
    this.folder = folder;
    this.stop = stop;
  }

  /** Takes the words after the action, and returns the exit status. */
  static int run(List<String> words, StopSignal stop) throws IOException, InterruptedException {
    Optional<RehearsalPlan> plan = RehearsalPlan.parse(words);
    if (plan.isEmpty()) {
      System.out.print(RehearsalPlan.SYNTAX.help(Terminal.pageWidth()));
      return 0;
    }
    try (RehearsalFolder folder = new RehearsalFolder(plan.get())) {
      return new Rehearsal(plan.get(), folder, stop).run();
    }
  }

  private int run() throws IOException, InterruptedException {
    try {
      try {
        return rehearse();
      } finally {
        ProcessGroup.end(started);
      }
    } catch (Crash crash) {
      crash.lastWords.forEach(System.err::println);
      System.err.println("error: " + crash.getMessage());
      return Failure.STATUS;
    }
  }

  private int rehearse() throws IOException, InterruptedException, Crash {
    List<String> serverWords;
    // The socket keeps the port from other programs while the scripts start
    try (Socket reserved = new Socket()) {
      reserved.bind(new InetSocketAddress(InetAddresses.forString(LOOPBACK), 0));
      HostAndPort address = HostAndPort.fromParts(LOOPBACK, reserved.getLocalPort());
      serverWords = folder.serverWords(address);
      // Refuses the server's options now. It will give the warnings itself.
      Request.read(warning -> {}, serverWords.toArray(String[]::new));
      folder.prepare();
      folder.invite(address);
      if (folder.isComplete()) {
        say("the rehearsal in %s is complete; --overwrite starts it again".formatted(plan.dir()));
      } else if (!startSites()) {
        return interrupted();
      }
    }
    int status = serve(serverWords);
    boolean hasLostSites = status == DEGRADED && hasOnlyLostSites();
    if (status > Program.INTERRUPTED && !stop.isAsked()) {
      throw new IOException(
          "the server was killed by signal %d; the same command resumes"
              .formatted(status - SIGNALLED));
    } else if (status != 0 && !stop.isAsked() && !hasLostSites) {
      return status;
    } else if (!folder.isComplete() || !finishSites()) {
      return interrupted();
    }
    System.out.println("not tested: " + plan.attack().untested(plan.liars()));
    System.out.println("export: " + folder.export());
    return hasLostSites ? status : 0;
  }

  /** Such a run is degraded, but has delivered and exported its model. */
  private boolean hasOnlyLostSites() throws IOException {
    return folder.isComplete()
        && RunOutcome.find(folder.run())
            .flatMap(RunOutcome::degradation)
            .filter(found -> found.kind() == Degradation.Kind.UNUSED_ROWS)
            .isPresent();
  }

  private boolean startSites() throws IOException, InterruptedException, Crash {
    List<String> liars =
        IntStream.range(0, plan.sites())
            .filter(plan::lies)
            .mapToObj(number -> folder.site(number).getFileName().toString())
            .toList();
    long done = folder.roundsDone();
    say(
        done == 0
            ? "rehearsing %d rounds in %s".formatted(plan.rounds(), plan.dir())
            : "resuming after round %d of %d in %s".formatted(done, plan.rounds(), plan.dir()));
    if (!liars.isEmpty()) {
      say("lying with %s: %s".formatted(plan.attack().spec(), String.join(", ", liars)));
    }
    if (plan.liars() > plan.f()) {
      System.err.printf(
          "warn: --liars %d is more than --f %d, so the defence may fail%n",
          plan.liars(), plan.f());
    }
    for (int number = 0; number < plan.sites(); number++) {
      RehearsedSite site = new RehearsedSite(plan, number, folder.site(number));
      sites.add(site);
      started.add(site.process());
      say("starting %s, with its output in %s".formatted(site.name(), site.log()));
      await(() -> site.isReady() || stop.isAsked());
      if (stop.isAsked()) {
        return false;
      }
    }
    return true;
  }

  /** Runs the server on this terminal, and returns its status. */
  private int serve(List<String> words) throws IOException, InterruptedException, Crash {
    Path program = Path.of(System.getProperty("garrison.home"), "bin", "runner");
    ProcessBuilder prepared =
        ProcessGroup.prepare(
                ImmutableList.<String>builder().add(program.toString()).addAll(words).build())
            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(Terminal.forChildren());
    prepared
        .environment()
        .compute(
            "GARRISON_JAVA_OPTS",
            (name, given) -> "-Dgarrison.log.times=false " + (given == null ? "" : given));
    ProcessGroup server = new ProcessGroup(prepared);
    started.add(server);
    await(() -> server.status().isPresent() || stop.isAsked());
    if (server.status().isEmpty()) {
      say("stopping after this round; a second Ctrl-C stops at once");
      server.askToEnd();
      await(() -> server.status().isPresent());
    }
    return server.status().orElseThrow();
  }

  /** The first site comes last, so that the files which remain are an honest site's. */
  private boolean finishSites() throws IOException, InterruptedException, Crash {
    for (RehearsedSite site : Lists.reverse(sites)) {
      if (stop.isAsked()) {
        return false;
      }
      site.giveTurn();
      await(() -> site.process().status().isPresent() || stop.isAsked());
    }
    return sites.stream().allMatch(site -> site.process().status().isPresent());
  }

  /** Watches all sites meanwhile, and once more when the condition holds. */
  private void await(BooleanSupplier condition) throws IOException, InterruptedException, Crash {
    while (true) {
      boolean holds = condition.getAsBoolean();
      for (RehearsedSite site : sites) {
        Optional<String> problem = site.check(text -> warnOnce(site, text));
        if (problem.isPresent()) {
          throw new Crash(site, problem.get());
        }
      }
      if (holds) {
        return;
      }
      Thread.sleep(POLL_MILLIS);
    }
  }

  private void warnOnce(RehearsedSite site, String text) {
    if (warned.add(text)) {
      System.err.println(overProgressBar() + "warn: " + site.name() + ": " + text);
    }
  }

  private int interrupted() throws IOException {
    say(
        "stopped after round %d of %d; the same command resumes"
            .formatted(folder.roundsDone(), plan.rounds()));
    return Program.INTERRUPTED;
  }

  private static void say(String text) {
    System.err.println(overProgressBar() + "info: " + text);
  }

  /** Clears the line in which the server draws its bar. */
  private static String overProgressBar() {
    return Terminal.width(0) > 0 ? "\r\033[K" : "";
  }
}
