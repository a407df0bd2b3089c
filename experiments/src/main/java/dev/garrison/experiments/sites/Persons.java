package dev.garrison.experiments.sites;

import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.tables.UnitWarnings;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import org.apache.logging.log4j.LogManager;

/**
 * A column that seems to name persons with several rows, whom privacy for rows does not protect.
 *
 * @param evidence a clause that says how the data show them
 */
public record Persons(String column, String evidence) {
  /** Finds them by {@code split-by} or by a repeated key, without a schema. */
  public static Optional<Persons> in(SiteData data) {
    String splitBy = data.spec().args().get("split-by");
    if (splitBy != null) {
      return Optional.of(new Persons(splitBy, "split-by:" + splitBy + " groups the rows"));
    } else if (!data.isRereadableTable()) {
      return Optional.empty();
    }
    try {
      SiteTableArguments table = data.spec().bind(SiteTableArguments.class);
      return among(UnitWarnings.repeatedKeys(table.request(), table.further()));
    } catch (UserException | UncheckedIOException e) {
      LogManager.getLogger().debug("the table's faults are reported when it is read to train", e);
      return Optional.empty();
    }
  }

  /** Takes the first of a table's {@link PrivateExamples#repeatedKeys}. */
  public static Optional<Persons> among(Map<String, Integer> repeatedKeys) {
    if (repeatedKeys.isEmpty()) {
      return Optional.empty();
    }
    String name = repeatedKeys.keySet().iterator().next();
    String column = Escape.oneLine(name);
    return Optional.of(
        new Persons(
            column, "up to %d rows share one %s".formatted(repeatedKeys.get(name), column)));
  }
}
