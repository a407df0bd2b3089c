package dev.garrison.core.net;

import java.util.Optional;
import java.util.function.Supplier;

/** Lets a program load data sets only if they are on this machine. Each thread by itself. */
public final class Downloads {
  private static final ScopedValue<Boolean> FORBIDDEN = ScopedValue.newInstance();

  private Downloads() {}

  /** The result of {@code load}; empty if it would have to download a file. */
  public static <T> Optional<T> without(Supplier<T> load) {
    try {
      return Optional.of(ScopedValue.where(FORBIDDEN, true).call(load::get));
    } catch (ForbiddenException e) {
      return Optional.empty();
    }
  }

  /** To be called before each download. Inside {@link #without}, it abandons the loading. */
  public static void announce() {
    if (FORBIDDEN.isBound()) {
      throw new ForbiddenException();
    }
  }

  private static final class ForbiddenException extends RuntimeException {
    private static final long serialVersionUID = 1;
  }
}
