package dev.garrison.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.cluster.attack.HostileClients;
import dev.garrison.core.Failure;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.Reason;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.cli.Arguments;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.experiments.DataCheck;
import dev.garrison.experiments.Devices;
import dev.garrison.experiments.Experiment;
import dev.garrison.results.records.NamedFileStream;
import dev.garrison.runner.cli.ClientRequest;
import dev.garrison.runner.cli.HelpPage;
import dev.garrison.runner.cli.Request;
import dev.garrison.runner.cli.ResumeWords;
import dev.garrison.runner.client.RemoteRun;
import dev.garrison.runner.config.RunConfig;
import dev.garrison.runner.outcome.RunOutcome;
import dev.garrison.runner.process.ConsoleLog;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.process.DeployedRunner;
import dev.garrison.runner.process.Libraries;
import dev.garrison.runner.process.Terminal;
import dev.garrison.runner.provenance.Build;
import dev.garrison.runner.shortform.FallbackRun;
import dev.garrison.runner.shortform.ShortForm;
import dev.garrison.runner.shortform.TypedNames;
import dev.garrison.runner.trainers.DivergedException;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.runner.training.Kinds;
import dev.garrison.runner.training.RunResult;
import dev.garrison.runner.training.Training;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The runner program: trains an experiment under a gradient aggregation rule. Exit status 0 if the
 * run completed, 1 if the machine failed, 2 for a user error, 3 if the model diverged, 128 plus the
 * number of a signal that cut it short, 130 if the client disconnected from a remote run, which
 * continues.
 */
public final class Main extends ConsoleProgram {
  private static final int USER_ERROR = 2;
  private static final int DIVERGED = 3;

  private Main() {}

  /**
   * Runs the program and ends the process with its status.
   *
   * @param words the command line, see {@code --help}
   */
  public static void main(String[] words) throws InterruptedException {
    ConsoleLog.chooseTimes(Stream.of(words).anyMatch(word -> word.matches("--sites(=.*)?")));
    exit(() -> mayBegin() ? run(StopSignal.install(), words) : 0);
  }

  /** A deployer's runner loads what every run needs, and waits for its cluster. */
  private static boolean mayBegin() {
    if (!DeployedRunner.isThisProcess()) {
      return true;
    }
    withLibraries(List.of()).close();
    return DeployedRunner.awaitCluster();
  }

  /**
   * Runs the whole program, but does not end the process.
   *
   * @param stop asks a run to end in order
   * @return exit status
   */
  public static int run(StopSignal stop, String... words) throws InterruptedException {
    if (words.length == 0) {
      System.err.println(HelpPage.brief(Terminal.pageWidth()));
    }
    try {
      Optional<Arguments> resuming = ResumeWords.meantBy(words);
      if (resuming.isPresent()) {
        return Resume.resume(stop, resuming.get());
      }
      List<String> warnings = new ArrayList<>();
      Optional<ShortForm> form = ShortForm.parse(words);
      Optional<List<String>> full = form.map(ShortForm::expand);
      Request request =
          Request.read(warnings::add, full.map(all -> all.toArray(String[]::new)).orElse(words));
      duplicate(request);
      if (request.action() instanceof Request.Run || request.action() instanceof Request.Client) {
        full.ifPresent(
            all -> System.out.println("command: garrison train " + ShellWords.join(all)));
        form.ifPresent(
            some -> some.choices().forEach(text -> System.out.println("chosen: " + text)));
      }
      if (request.action() instanceof Request.Run run && form.isEmpty()) {
        ResumeWords.warning(run.config(), words).ifPresent(warnings::add);
      }
      warnings.forEach(warning -> System.err.println("warn: " + warning));
      if (request.action() instanceof Request.Client client) {
        ClientRequest remote = client.request();
        return RemoteRun.at(remote.server(), remote.slot(), remote.store())
            .run(remote.errand(), stop, System.out, System.err);
      }
      try (PluginRegistry registry = plugins(request)) {
        return act(
            request,
            form.map(some -> registry.providing(some.readings())).orElse(registry),
            stop,
            new FallbackRun(form, List.of(words), stop));
      }
    } catch (UserException e) {
      return userError(TypedNames.in(e, words));
    } catch (RuntimeException | Error e) {
      return Failure.report(e, System.err);
    } finally {
      System.out.flush();
      System.err.flush();
    }
  }

  /** A run needs Log4j and TensorFlow next. Each starts as slowly as the plugins are found. */
  private static PluginRegistry plugins(Request request) {
    if (!(request.action() instanceof Request.Run)) {
      boolean needless =
          request.plugins().isEmpty()
              && (request.action() instanceof Request.Help
                  || request.action() instanceof Request.Version);
      return PluginRegistry.load(needless ? List.of() : Kinds.ALL, request.plugins());
    }
    return withLibraries(request.plugins());
  }

  private static PluginRegistry withLibraries(List<Path> plugins) {
    return Libraries.tensorFlowDuring(
        () -> Libraries.log4jDuring(() -> PluginRegistry.load(Kinds.ALL, plugins)));
  }

  private static int act(
      Request request, PluginRegistry registry, StopSignal stop, FallbackRun fallback)
      throws InterruptedException {
    try {
      return perform(request, registry, stop, fallback);
    } catch (UserException e) {
      // The caller knows how the option was typed
      throw e;
    } catch (RuntimeException | Error e) {
      return failed(e, registry);
    }
  }

  /** Prints the error; returns the exit status. */
  private static int failed(Throwable e, PluginRegistry registry) {
    if (e instanceof UserException user) {
      return userError(user);
    } else if (e instanceof DivergedException) {
      System.err.println("error: " + e.getMessage());
      return DIVERGED;
    }
    return Failure.report(e, registry, System.err);
  }

  private static int userError(UserException e) {
    System.err.println("error: " + e.getMessage());
    return USER_ERROR;
  }

  private static int perform(
      Request request, PluginRegistry registry, StopSignal stop, FallbackRun fallback)
      throws InterruptedException {
    PluginPages pages = new PluginPages(registry);
    int columns = Terminal.width(0);
    switch (request.action()) {
      case Request.Help help ->
          System.out.print(
              help.all()
                  ? HelpPage.text(Terminal.pageWidth())
                  : HelpPage.brief(Terminal.pageWidth()));
      case Request.Version _ ->
          System.out.printf(
              "garrison %s (%s), TensorFlow %s%n",
              Build.read().version(), Build.read().revision(), Devices.tensorFlowVersion());
      case Request.ListPlugins list -> {
        warnOfProblems(registry);
        System.out.print(Wrapped.text(pages.list(list.kind()), PluginPages.SUMMARY, columns));
      }
      case Request.Describe describe -> {
        warnOfProblems(registry);
        System.out.print(Wrapped.text(pages.describe(describe.name()), PluginPages.HELP, columns));
      }
      case Request.DescribeAssignment describe ->
          System.out.print(
              AssignmentPage.text(registry, describe.assignment(), describe.workers()));
      case Request.CheckData check ->
          DataCheck.thorough(
              check.experiment().name(),
              () -> Experiment.create(registry, check.experiment(), check.seed()),
              System.out);
      case Request.Run run -> {
        checkHostileClient(registry, run.config());
        int status =
            train(
                Training.prepare(registry, run.config(), stop, columns),
                request,
                registry,
                fallback);
        if (status != 0) {
          return status;
        }
        if (run.config().behaviour().waitAtEnd()) {
          System.err.println("the run is over; waiting for a signal (--no-wait to exit at once)");
          stop.await();
        }
      }
      case Request.Client _ -> throw new IllegalStateException("a client needs no plugins");
    }
    return 0;
  }

  private static void checkHostileClient(PluginRegistry registry, RunConfig config) {
    if (!HostileClients.isGiven(config.experiment())) {
      return;
    }
    if (config.attacks().isEmpty()) {
      throw HostileClients.refusal("no worker attacks; give f=1 or more");
    }
    HostileClients.requireUse(
        registry, config.attacks(), "give attack=\"client\" or \"hidden-client\"");
  }

  private static void warnOfProblems(PluginRegistry registry) {
    registry.problems().forEach(problem -> System.err.println("warn: " + problem));
  }

  private static int train(
      Training training, Request request, PluginRegistry registry, FallbackRun fallback) {
    warnOfProblems(registry);
    try (training) {
      RunResult result = training.run();
      fallback.after(registry, training, result, ((Request.Run) request.action()).config());
      boolean shortForm = fallback.form().isPresent();
      System.out.print(shortForm ? training.reportWithBestStep(result) : training.report(result));
      tellPython(training.outcome());
      return training.status(result);
    } catch (RuntimeException | Error e) {
      // The ending gives the reason, which a person at a terminal need not read twice
      boolean said =
          e instanceof DivergedException
              && training.ending().isPresent()
              && request.stderrTo().isEmpty()
              && Terminal.showsStandardOutput();
      int status = said ? DIVERGED : failed(e, registry);
      if (PythonCaller.exists() && !(e instanceof DivergedException)) {
        // Python has no command that resumes, and the same call would make further steps
        training.resumption().ifPresent(hint -> System.out.println("resume: " + hint));
      }
      training.ending().ifPresent(ending -> System.out.print(ending.report()));
      return status;
    }
  }

  /** Python's {@code simulate} names a file for the outcome, since its run may have no folder. */
  private static void tellPython(RunOutcome outcome) {
    String file = System.getenv("GARRISON_PYTHON_OUTCOME");
    if (file != null) {
      UncheckedIo.run(() -> Files.writeString(Path.of(file), outcome.toJson()));
    }
  }

  /**
   * Copies the output to files. Done early, so that the files also get the errors of a run that
   * cannot start.
   */
  private static void duplicate(Request request) {
    request.stdoutTo().ifPresent(file -> System.setOut(tee("stdout-to", System.out, file)));
    request.stderrTo().ifPresent(file -> System.setErr(tee("stderr-to", System.err, file)));
  }

  private static PrintStream tee(String option, PrintStream terminal, Path file) {
    try {
      if (file.getParent() != null) {
        Files.createDirectories(file.getParent());
      }
      return new PrintStream(
          new TeeStream(
              terminal,
              new NamedFileStream(file, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
              e -> terminal.println("warn: --" + option + ": " + Reason.withFile(e))),
          true,
          UTF_8);
    } catch (IOException e) {
      throw new UserException(
          "--" + option + " " + file + ": cannot be written: " + Reason.of(e), e);
    }
  }
}
