package dev.garrison.core.text;

import dev.garrison.core.UserException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where a JSON value stands. A member stands at its key.
 *
 * @param parent null for the document
 * @param step a member's key, an item's index, or the document's source
 */
record JsonPlace(JsonPlace parent, Object step, int line, int column) {
  UserException error(String problem) {
    String path = "";
    JsonPlace at = this;
    for (; at.parent != null; at = at.parent) {
      path =
          (at.step instanceof String key ? "." + Escape.excerpt(key) : "[" + at.step + "]") + path;
    }
    return new UserException(
        Stream.of(at.step.toString(), path.replaceFirst("^\\.", ""), located(problem))
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(": ")));
  }

  String located(String message) {
    return Escape.oneLine(message) + " (line " + line + ", column " + column + ")";
  }
}
