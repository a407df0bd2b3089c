package dev.garrison.runner.stored;

import dev.garrison.data.tables.TableFindings;
import dev.garrison.data.tables.reading.SharedChoice;
import dev.garrison.experiments.Dataset;
import dev.garrison.results.votes.EnsembleFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Says what the certificates of an ensemble by source rest on, where the table's reader lets one
 * source change another's examples. A condition is a clause that can follow "only if".
 */
public final class CertificateCondition {
  /** The key of the condition among an outcome's notes. */
  public static final String TOPIC = "certificates";

  private CertificateCondition() {}

  /** Returns the reader's choices that f sources could sway; none if the rows have no sources. */
  public static List<SharedChoice> openChoices(Dataset train, int f) {
    if (train.rowSources().isEmpty()) {
      return List.of();
    }
    return TableFindings.of(train)
        .map(findings -> findings.choicesOpenTo(f))
        .orElse(List.of(SharedChoice.SCHEMA));
  }

  /** Returns the condition that no source has swayed these choices, or empty if there are none. */
  public static Optional<String> of(List<SharedChoice> choices) {
    return choices.stream()
        .map(SharedChoice::subject)
        .reduce((first, next) -> first + ", or " + next)
        .map(subjects -> "no bad source has influenced " + subjects);
  }

  /** Returns a clause on how a new run avoids these choices. */
  public static String remedy(List<SharedChoice> choices) {
    return choices.stream()
        .map(SharedChoice::remedy)
        .collect(Collectors.joining(", and with ", "to rule that out, train anew with ", ""));
  }

  /** Returns the condition of the ensemble in a run's folder or an export, if it has one. */
  public static Optional<String> storedIn(Path dir) {
    if (!EnsembleFile.isIn(dir)) {
      return Optional.empty();
    }
    return EnsembleFile.read(dir).condition().or(() -> ofEarlierRelease(dir));
  }

  /** Release 0.6.0 stored no condition, although it read all sources together. */
  private static Optional<String> ofEarlierRelease(Path dir) {
    return SavedRun.findIntact(dir)
        .filter(SavedRun::readsSourcesTogether)
        .flatMap(run -> of(List.of(SharedChoice.SCHEMA, SharedChoice.NOTATION)));
  }
}
