package dev.garrison.runner.training;

import dev.garrison.runner.diagnostics.SourceReview;
import dev.garrison.runner.trainers.Trainer;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.validation.Validations;
import java.util.Optional;

/** The parts of a run that score its model and its workers, and that choose its result. */
record RunScoring(
    AttackTracker attack,
    Optional<SourceReview> sources,
    ClassCorrection correction,
    ModelSelection selection,
    LocalEvaluator here,
    FurtherScores further) {

  static RunScoring of(TrainerParts parts, Trainer trainer) {
    AttackTracker attack = new AttackTracker(parts);
    Optional<SourceReview> sources = SourceReview.of(parts, trainer);
    ClassCorrection correction = ClassCorrection.of(parts, trainer);
    ModelSelection selection =
        new ModelSelection(parts.config().options(), Validations.of(parts, trainer));
    LocalEvaluator here = new LocalEvaluator(parts.experiment(), parts.replica(), parts.ensemble());
    FurtherScores further = new FurtherScores(parts, trainer, attack.measured(), here);
    return new RunScoring(attack, sources, correction, selection, here, further);
  }
}
