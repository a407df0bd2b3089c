package dev.garrison.tools.site;

import dev.garrison.core.cli.Program;
import dev.garrison.runner.process.ConsoleLog;
import dev.garrison.runner.process.ConsoleProgram;
import dev.garrison.runner.trainers.StopSignal;
import java.util.List;
import java.util.concurrent.CancellationException;

/** {@code garrison site}. Its help lists the exit statuses. */
public final class Site extends ConsoleProgram {
  private Site() {}

  /** Runs the program and ends the process with its status. */
  public static void main(String[] words) throws InterruptedException {
    ConsoleLog.chooseTimes(List.of(words).contains("join"));
    exit(() -> run(StopSignal.install(), words));
  }

  /** Runs the whole program without ending the process; returns the exit status. */
  static int run(StopSignal stop, String... words) throws InterruptedException {
    if (words.length > 0 && words[0].equalsIgnoreCase("rehearse")) {
      return Program.run(() -> Rehearsal.run(List.of(words).subList(1, words.length), stop));
    }
    return SiteOptions.SYNTAX.run(
        words,
        given -> {
          switch (SiteAction.of(given)) {
            case INVITE -> new OperatorActions(given).invite();
            case SUMMARY -> new SummaryActions(given).summary();
            case MERGE -> new SummaryActions(given).merge();
            case LIST -> new OperatorActions(given).list();
            case REVOKE -> new OperatorActions(given).revoke();
            case APPROVE -> new HomeActions(given).approve();
            case LOG -> new HomeActions(given).log();
            case REPORT -> {
              try {
                new ReportAction(given).report(stop);
              } catch (CancellationException stopped) {
                return Program.INTERRUPTED;
              }
            }
            case JOIN -> {
              return new JoinAction(given).join(stop) ? 0 : Program.INTERRUPTED;
            }
          }
          return 0;
        });
  }
}
