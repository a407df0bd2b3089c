package dev.garrison.core;

import dev.garrison.core.marks.Internal;
import java.util.Optional;

/**
 * A mistake of the person at the keyboard: printed as one line, without a stack trace, exit status
 * 2. The message names the subject, the value and what would be right. Where the subject is an
 * option, a program that calls it otherwise can say so: {@link #renamed} and {@link #withRemedy}
 * give the same error in that program's words.
 */
public final class UserException extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final String DASHES = "--";

  /** An option with its two dashes, or a word in its place; null if the problem says it. */
  private final String subject;

  /** What was given and is wrong; null if the problem says it. */
  private final String value;

  private final String problem;

  /** What to do; null if the problem says it. */
  private final String remedy;

  /**
   * @param message one line: subject, rule, values
   */
  public UserException(String message) {
    this(message, null);
  }

  /**
   * @param message one line: subject, rule, values
   * @param cause what the machine said, for debug logs only
   */
  public UserException(String message, Throwable cause) {
    this(null, null, message, null, cause);
  }

  private UserException(
      String subject, String value, String problem, String remedy, Throwable cause) {
    super(
        (subject == null ? "" : subject + (value == null ? "" : " " + value) + ": ")
            + problem
            + (remedy == null ? "" : (problem.indexOf('\n') < 0 ? "; " : "\n") + remedy),
        cause);
    this.subject = subject;
    this.value = value;
    this.problem = problem;
    this.remedy = remedy;
  }

  /**
   * {@code --option: problem}.
   *
   * @param option without its two dashes
   */
  public static UserException option(String option, String problem) {
    return new UserException(DASHES + option, null, problem, null, null);
  }

  /** {@code --option value: problem}. */
  public static UserException option(String option, Object value, String problem) {
    return new UserException(DASHES + option, value.toString(), problem, null, null);
  }

  /** {@code --option: expected that, got "value"}. */
  public static UserException expected(String option, String expected, Object value) {
    return option(option, "expected " + expected + ", got \"" + value + "\"");
  }

  /** Returns the error for a file or folder that cannot be read. */
  @Internal
  public static UserException unreadable(Object place, Exception cause) {
    return new UserException(place + ": cannot be read: " + Reason.of(cause), cause);
  }

  /** The same with what to do about it, in the place of what it said before. */
  public UserException withRemedy(String todo) {
    return new UserException(subject, value, problem, todo, getCause());
  }

  /** The same with what the machine said, for debug logs only. */
  public UserException because(Throwable cause) {
    return new UserException(subject, value, problem, remedy, cause);
  }

  /** The same as a fault in what an option was given. */
  public UserException inOption(String option) {
    return subject == null
        ? new UserException(DASHES + option, value, problem, remedy, this)
        : new UserException(DASHES + option, null, getMessage(), null, this);
  }

  /**
   * The same for a program in which the option has another name.
   *
   * @param name with its two dashes, or a word that stands for itself, like {@code DATASET}
   */
  public UserException renamed(String name) {
    return new UserException(name, value, problem, remedy, this);
  }

  /** What to do about it, where that is said apart from what is wrong. */
  public Optional<String> remedy() {
    return Optional.ofNullable(remedy);
  }

  /** The option it is about, without its two dashes; empty if it is about something else. */
  public Optional<String> option() {
    return Optional.ofNullable(subject)
        .filter(name -> name.startsWith(DASHES))
        .map(name -> name.substring(DASHES.length()));
  }
}
