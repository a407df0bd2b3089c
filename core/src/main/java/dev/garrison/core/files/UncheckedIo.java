package dev.garrison.core.files;

import dev.garrison.core.UserException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** Reads or writes where an {@link IOException} cannot be declared, as in a callback. */
public final class UncheckedIo {
  /** Input or output without a result. */
  public interface Action {
    /** Does the work. */
    void run() throws IOException;
  }

  /**
   * Input or output with a result.
   *
   * @param <T> the result's type
   */
  public interface Source<T> {
    /** Does the work, and returns its result. */
    T get() throws IOException;
  }

  private UncheckedIo() {}

  /** Runs an action, and throws its failure as an {@link UncheckedIOException}. */
  public static void run(Action action) {
    try {
      action.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a source's result, or throws its failure as an {@link UncheckedIOException}. */
  public static <T> T get(Source<T> source) {
    try {
      return source.get();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns what a source reads from a user's file or folder, or refuses that as unreadable. */
  public static <T> T read(Path place, Source<T> source) {
    try {
      return source.get();
    } catch (IOException e) {
      throw UserException.unreadable(place, e);
    }
  }
}
