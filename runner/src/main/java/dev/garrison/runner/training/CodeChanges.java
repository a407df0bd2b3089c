package dev.garrison.runner.training;

import dev.garrison.core.bytecode.UserCode;
import dev.garrison.experiments.CodeIdentity;
import dev.garrison.runner.provenance.Provenance;
import dev.garrison.runner.stored.SavedRun;
import dev.garrison.runner.trainers.TrainerParts;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Compares the user's code with the code that made a run's earlier steps.
 *
 * @param now the current {@link CodeIdentity}
 * @param stored the identity in the run's folder; empty for a new run
 */
record CodeChanges(Map<String, String> now, Map<String, String> stored) {

  static CodeChanges of(TrainerParts parts, boolean restored) {
    Map<String, String> now = new LinkedHashMap<>(parts.registry().hashes(List.of(Object.class)));
    // The registry does not list the plugins on a Java program's own class path.
    Set<Class<?>> unlisted = new HashSet<>(parts.checks().classes());
    if (!unlisted.isEmpty()) {
      parts
          .registry()
          .kinds()
          .forEach(kind ->
              parts.registry().list(kind).forEach(plugin -> unlisted.remove(plugin.type())));
    }
    UserCode code = new UserCode();
    unlisted.stream()
        .sorted(Comparator.comparing(Class::getName))
        .forEach(type -> now.put("class " + type.getName(), code.hash(type)));
    now.putAll(parts.modelIdentity());
    return new CodeChanges(
        now,
        parts
            .config()
            .outputs()
            .runDir()
            .filter(dir -> restored)
            .flatMap(SavedRun::findIntact)
            .map(Provenance::codeOf)
            .orElse(Map.of()));
  }

  /** Returns whether the stored scores may be those of another model. */
  boolean mayChangeScores() {
    return now.containsKey(CodeIdentity.GRAPH)
        && !CodeIdentity.haveSameGraph(now, stored)
        && !CodeIdentity.differences(now, stored).isEmpty();
  }

  /** Warns of changes, and refuses to pass a finished run off as the result of another model. */
  void report(TrainerParts parts, boolean finished) {
    List<String> changed = CodeIdentity.differences(now, stored);
    if (changed.isEmpty()) {
      return;
    }
    List<String> ofModel = changed.stream().filter(parts.modelIdentity()::containsKey).toList();
    if (finished && !ofModel.isEmpty() && !parts.config().resuming().withChanges()) {
      throw Resumption.inRunDir(
              parts.config(),
              "the run there was finished before %s changed"
                  .formatted(String.join(" and ", ofModel)))
          .withRemedy(
              "train again with --overwrite or in another folder, or score the old weights with --resume-with-changes");
    }
    String line =
        "%s: changed since the steps before: %s%s"
            .formatted(
                parts.config().behaviour().plugins().isEmpty() ? "the program" : "--plugins",
                String.join(", ", changed),
                finished
                    ? "; the earlier code trained this result, and --overwrite trains again"
                    : "");
    parts.notes().report(line);
  }
}
