package dev.garrison.data.tables;

import com.google.common.collect.Maps;
import dev.garrison.core.UserException;
import dev.garrison.core.text.Escape;
import dev.garrison.data.notes.TableNote;
import dev.garrison.experiments.schema.Notation;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.logging.log4j.LogManager;

/**
 * Reads a table that is refused in the ways in which version 0.1 accepted it: with the unreadable
 * columns as words, or else literally. If a minority of the sources has a column's unreadable
 * cells, only those cells are given up. Only the notes of the reading that counts are logged.
 */
final class Fallbacks {
  private Fallbacks() {}

  static UnloggedTable read(
      TableRequest request, TableOptions options, SchemaAnnotations annotations) {
    TableLoader first = new TableLoader(request, options, Set.of());
    try {
      return first.unlogged(annotations);
    } catch (UserException refusal) {
      Optional<UnloggedTable> table =
          !guessesCells(request)
              ? Optional.empty()
              : first.mistakes().isEmpty()
                  ? literally(request, options, first, refusal)
                  : withWords(request, options, first, Map.of());
      if (table.isEmpty()) {
        first.log();
        throw refusal;
      }
      return table.get();
    }
  }

  /** A user who has said how cells are written wants to hear of those that do not comply. */
  static boolean guessesCells(TableRequest request) {
    TableFormat format = request.format();
    return request.schema().isEmpty()
        && request.missingValues().isEmpty()
        && !format.literal()
        && format.decimal() == Notation.Decimal.AUTO
        && format.dates() == Notation.DateOrder.AUTO;
  }

  /** Whether a command has only arguments that version 0.1 knew. */
  private static boolean isOfFirstVersion(TableRequest request, TableOptions options) {
    return guessesCells(request)
        && request.kinds().isEmpty()
        && request.scale()
        && request.format().encoding().isEmpty()
        && request.format().skipLines() == 0
        && options.equals(TableOptions.DEFAULTS);
  }

  /** A second attempt may be needed for the columns that fail in the test file. */
  private static Optional<UnloggedTable> withWords(
      TableRequest request,
      TableOptions options,
      TableLoader failed,
      Map<String, TableNote> earlier) {
    Map<String, TableNote> mistakes = new LinkedHashMap<>(earlier);
    mistakes.putAll(failed.mistakes());
    if (mistakes.size() == earlier.size()
        || !mistakes.keySet().stream().allMatch(failed.guesses().orElseThrow()::mayBeWords)) {
      return Optional.empty();
    }
    Set<String> ofFewSources = failed.spoiltByFewSources();
    Map<String, TableNote> asWords =
        Maps.filterKeys(mistakes, name -> !ofFewSources.contains(name));
    TableLoader next = new TableLoader(request, options, asWords.keySet());
    next.skipMistakesIn(ofFewSources);
    asWords.forEach(
        (name, mistake) ->
            next.add(
                mistake.precededBy(
                    "each different cell of column %s is read as a category or class, because of "
                        .formatted(Escape.excerpt(name)))));
    return attempt(next).or(() -> withWords(request, options, next, mistakes));
  }

  private static Optional<UnloggedTable> literally(
      TableRequest request, TableOptions options, TableLoader failed, UserException refusal) {
    if (!isOfFirstVersion(request, options) || FileFormat.of(request.file()).isPresent()) {
      return Optional.empty();
    }
    TableLoader next = new TableLoader(request.literal(), options, Set.of());
    next.warn(
        "is read as plain numbers and words, since the usual reading fails: "
            + refusal.getMessage().replace("csv: " + request.file() + ": ", ""));
    return attempt(next).filter(read -> isSound(next.guesses().orElseThrow(), failed));
  }

  /**
   * JSON cut at its commas, a header among the examples, or a copy of the label among the inputs,
   * is a wrong result.
   */
  private static boolean isSound(OtherReadings literal, TableLoader failed) {
    Map<Integer, Integer> repeats = literal.file().names().repeats();
    int label = literal.fields().label().position();
    boolean json = literal.file().sample().get(0).cell(0).startsWith("{\"");
    return !json
        && !literal.file().isReordered()
        && !repeats.containsKey(label)
        && !repeats.containsValue(label)
        && failed.guesses().stream()
            .allMatch(usual -> usual.file().headerLine() == literal.file().headerLine());
  }

  /** The user hears the first refusal, which is about the reading that they asked for. */
  private static Optional<UnloggedTable> attempt(TableLoader loader) {
    try {
      return Optional.of(loader.unlogged(SchemaAnnotations.NONE));
    } catch (UserException e) {
      LogManager.getLogger().debug("another reading fails too", e);
      return Optional.empty();
    }
  }
}
