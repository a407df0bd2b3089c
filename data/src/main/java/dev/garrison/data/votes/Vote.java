package dev.garrison.data.votes;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.apache.logging.log4j.LogManager;
import org.apache.logging.log4j.Logger;

/** A vote among files on their schema: how many may be outvoted, and which disagree. One thread. */
public final class Vote {
  private static final Logger LOG = LogManager.getLogger();

  private final OptionalInt given;
  private final Map<Path, String> dissent = new LinkedHashMap<>();
  private final Set<Path> leftOut = new LinkedHashSet<>();

  /** Takes the number of files that may be bad, if the user gave it. */
  public Vote(OptionalInt given) {
    this.given = given;
  }

  /** A third of n, rounded, and less than half. More would outvote large honest groups. */
  public static int usualF(int n) {
    return Math.min((n + 1) / 3, (n - 1) / 2);
  }

  /** How many of n files may be outvoted. */
  public int f(int n) {
    int f = given.orElse(usualF(n));
    if (n <= 2L * f) {
      throw UserException.option(
          "f", f, "a vote needs 2f + 1 files, got %d; lower it, or leave it out".formatted(n));
    }
    return f;
  }

  /** Notes how a file disagrees. Only the first finding counts, so that none floods the log. */
  public void disagrees(Path file, String column, String how) {
    dissent.putIfAbsent(file, "column " + Escape.excerpt(column) + " " + how);
  }

  /** Notes a file whose labels do not fit the others' schema. */
  public void leaveOut(Path file, String why) {
    dissent.put(file, why);
    leftOut.add(file);
  }

  /** The files that cannot be shards. */
  public ImmutableSet<Path> leftOut() {
    return ImmutableSet.copyOf(leftOut);
  }

  /** How each file disagrees. */
  public ImmutableMap<Path, String> dissent() {
    return ImmutableMap.copyOf(dissent);
  }

  /** Warns of each file that disagrees, and then gives the advice. */
  public void log(String advice) {
    dissent.forEach((file, how) ->
        LOG.warn(
            Escape.oneLine(
                file + ": " + how + (leftOut.contains(file) ? "; the file is left out" : ""))));
    if (!dissent.isEmpty()) {
      LOG.warn(
          "{} {}; {}",
          dissent.size(),
          dissent.size() == 1 ? "file disagrees" : "files disagree",
          advice);
    }
  }
}
