package dev.garrison.attacks;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * What a backdoor teaches: a trigger, and the class that it leads to.
 *
 * @param source the only class that is poisoned and tested; empty for all
 */
record BackdoorAim(BackdoorTrigger trigger, int target, Optional<Integer> source) {
  /** Reads an attack's arguments, and refuses those that do not fit the data. */
  static BackdoorAim of(
      InputEncoding data,
      Optional<String> target,
      Optional<String> source,
      Optional<String> columns,
      ImageTrigger image,
      boolean distributed,
      Supplier<Integer> usualTarget) {
    checkArgument(
        data.shape().isClassification(), "needs a classification experiment, got a regression");
    checkArgument(
        columns.isEmpty() || target.isPresent(), "columns needs a class too; give target:CLASS");
    BackdoorAim aim =
        new BackdoorAim(
            BackdoorTrigger.of(data, columns, image, distributed),
            target.map(data::classNumber).orElseGet(usualTarget),
            source.map(data::classNumber));
    checkArgument(
        !aim.source.equals(Optional.of(aim.target)),
        "source and target are both %s; name two classes",
        source.orElse(""));
    return aim;
  }

  boolean aimsAt(int label) {
    return source.map(only -> label == only).orElse(label != target);
  }
}
