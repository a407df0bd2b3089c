package dev.garrison.tools.internal;

import dev.garrison.core.UserException;
import java.util.stream.Stream;

/** Guides those who try the short form of {@code garrison train} on another command. */
public final class FullForm {
  private FullForm() {}

  /** Refuses a command line that begins with a file or has {@code --label}. */
  public static void require(String... words) {
    Stream.concat(
            Stream.of(words).limit(1).filter(word -> !word.startsWith("-")),
            Stream.of(words).filter(word -> (word + "=").startsWith("--label=")))
        .findFirst()
        .ifPresent(
            word -> {
              throw new UserException(
                  "\"%s\": only garrison train takes FILE --label NAME; name the data in full, like --dataset csv,file:FILE,label:NAME"
                      .formatted(word));
            });
  }
}
