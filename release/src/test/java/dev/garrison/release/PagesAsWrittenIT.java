package dev.garrison.release;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.google.common.base.Splitter;
import dev.garrison.testing.NeedsFonts;
import dev.garrison.testing.Release;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs the commands of every page in an empty folder, and compares their output with what the page
 * shows. Of the latest release's pages, it runs the commands that have changed since. {@code
 * -Dgarrison.pages=README,tutorial} selects pages.
 *
 * <p>Two pages run at a time, so a case's reported time is only how long it was waited for.
 */
@Tag("process")
@Tag("long")
@NeedsFonts
class PagesAsWrittenIT {
  private static final int TIMEOUT_MINUTES = 30;

  @TempDir private static Path archiveFolder;
  private static ClassArchives archives;

  private final ExecutorService threads = Executors.newFixedThreadPool(2);
  @TempDir private Path folder;

  @BeforeAll
  static void makeClassArchives() throws Exception {
    archives = ClassArchives.make(archiveFolder);
  }

  /** Also ends the commands of a page that has timed out. */
  @AfterEach
  void stopThreads() {
    threads.shutdownNow();
    ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
  }

  @TestFactory
  List<DynamicTest> todaysPagesWorkAsWritten() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (String name : selectedOr(Desk.pages())) {
      PageCommands written = PageCommands.read(Desk.ROOT.resolve(name));
      List<ConsoleCommand> commands =
          CommandSelection.select(
              written.commands(), command -> true, PagesAsWrittenIT::comparesRunsWithoutAFigure);
      PageCommands page = new PageCommands(written.sources(), commands);
      boolean isFirst = Set.of("README.md", "docs/tutorial.md").contains(name);
      tests.add(
          start(
              name,
              work ->
                  page.run(
                      work,
                      archives::addTo,
                      isFirst ? ConsoleCommand::checkWithoutWarnings : ConsoleCommand::check)));
    }
    return tests;
  }

  @TestFactory
  List<DynamicTest> theCommandsThatOnlyTheLatestReleaseShowsWork() throws IOException {
    Set<String> today = new HashSet<>();
    for (String name : Desk.pages()) {
      PageCommands.read(Desk.ROOT.resolve(name)).commands().forEach(c -> today.add(c.line()));
    }
    Path release = Release.latest().home();
    List<DynamicTest> tests = new ArrayList<>();
    for (String name : selectedOr(Desk.pages(release))) {
      PageCommands written = PageCommands.read(release.resolve(name));
      List<ConsoleCommand> upgraded =
          written.commands().stream().map(PagesAsWrittenIT::withUpgradeStep).toList();
      List<ConsoleCommand> commands =
          CommandSelection.select(
              upgraded, command -> !today.contains(command.line()), command -> true);
      if (!commands.isEmpty()) {
        PageCommands page = new PageCommands(written.sources(), commands);
        tests.add(start(name + " of the release", work -> page.run(work, archives::addTo)));
      }
    }
    return tests;
  }

  /** Follows the changelog's step for a result that depends on the release's default of tau. */
  private static ConsoleCommand withUpgradeStep(ConsoleCommand command) {
    if (!command.line().endsWith("--aggregator centered-clipping")) {
      return command;
    }
    return new ConsoleCommand(command.line() + ",tau:10", command.shown(), command.isShortened());
  }

  /**
   * Tells today's commands that may be shortened. A single run keeps its length, which costs less
   * than its start and shows that the chosen settings learn.
   */
  private static boolean comparesRunsWithoutAFigure(ConsoleCommand command) {
    return command.line().matches("garrison (redteam|advise) .*")
        && !command.shown().matches("(?s).*=\\d.*");
  }

  /** The pages that the property {@code garrison.pages} names, or all the given ones. */
  private static List<String> selectedOr(Collection<String> pages) {
    String names = System.getProperty("garrison.pages", "");
    if (names.isEmpty()) {
      return List.copyOf(pages);
    }
    return Splitter.on(',')
        .splitToStream(names)
        .map(name -> (name.equals("README") ? name : "docs/" + name) + ".md")
        .toList();
  }

  /** Queues a page's run in a new folder, and returns a test that waits for its result. */
  private DynamicTest start(String name, PageRun page) throws IOException {
    Path work = Files.createTempDirectory(folder, "page");
    Future<?> run =
        threads.submit(() -> {
          page.runIn(work);
          return null;
        });
    return dynamicTest(
        name,
        () -> {
          try {
            run.get(TIMEOUT_MINUTES, MINUTES);
          } catch (ExecutionException e) {
            throw e.getCause();
          }
        });
  }

  @FunctionalInterface
  private interface PageRun {
    void runIn(Path folder) throws Exception;
  }
}
