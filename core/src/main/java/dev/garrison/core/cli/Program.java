package dev.garrison.core.cli;

import dev.garrison.core.ExitStatus;
import dev.garrison.core.Failure;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import java.io.IOException;

/**
 * What all programs do when something goes wrong: they say it in one line on standard error, and
 * end with a status that tells what it was.
 */
public final class Program {
  /** The user made a mistake. */
  public static final int USER_ERROR = 2;

  /** A signal ended the program before its work was done. */
  public static final int INTERRUPTED = 130;

  private Program() {}

  /**
   * A program but for the end of the process.
   *
   * @param <E> what it throws and leaves to its caller
   */
  @FunctionalInterface
  public interface Body<E extends Exception> {
    /** Returns the exit status. */
    int run() throws E, IOException;
  }

  /**
   * Runs a program.
   *
   * @return its exit status, {@link #USER_ERROR} for a {@link UserException}, {@link
   *     Failure#STATUS} if the machine failed or there is a bug
   */
  public static <E extends Exception> int run(Body<E> body) throws E {
    try {
      return body.run();
    } catch (UserException e) {
      return say(e.getMessage(), USER_ERROR);
    } catch (IOException e) {
      // The machine's fault, a full disk for example: neither a mistake nor a bug
      return say(Reason.withFile(e), Failure.STATUS);
    } catch (RuntimeException | Error e) {
      return e instanceof ExitStatus ending
          ? say(e.getMessage(), ending.status())
          : Failure.report(e, System.err);
    } finally {
      System.out.flush();
      System.err.flush();
    }
  }

  private static int say(String problem, int status) {
    System.err.println("error: " + problem);
    return status;
  }
}
