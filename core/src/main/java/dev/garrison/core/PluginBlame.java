package dev.garrison.core;

import com.google.common.base.Throwables;
import com.google.common.collect.Lists;
import java.io.UncheckedIOException;
import java.util.Optional;

/** Names the plugin that threw something: it may be the user's own. */
public final class PluginBlame {
  private PluginBlame() {}

  /**
   * The reason of a failure, behind the plugin that it came from. A mistake of the user's and a
   * fault of the machine's speak for themselves.
   *
   * @param registry of the plugins in use
   */
  public static String reason(Throwable failure, PluginRegistry registry) {
    if (failure instanceof UncheckedIOException machine) {
      return Reason.withFile(machine);
    }
    boolean known = failure instanceof UserException || ExhaustedMemory.behind(failure).isPresent();
    return Optional.of(failure)
        .filter(unknown -> !known)
        .flatMap(unknown -> LinkFailure.behind(unknown).or(() -> blamed(unknown, registry)))
        .orElseGet(() -> Reason.of(failure));
  }

  /**
   * The plugin whose code was the innermost, and what it threw: {@code aggregator "own" failed: …}
   */
  private static Optional<String> blamed(Throwable failure, PluginRegistry registry) {
    for (Throwable cause : Lists.reverse(Throwables.getCausalChain(failure))) {
      for (StackTraceElement frame : cause.getStackTrace()) {
        Optional<String> plugin = registry.nameOfClass(frame.getClassName());
        if (plugin.isPresent()) {
          return Optional.of(plugin.get() + " failed: " + Reason.of(cause));
        }
      }
    }
    return Optional.empty();
  }
}
