package dev.garrison.runner.training;

import com.google.common.collect.Streams;
import dev.garrison.experiments.ModelWithGradient;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.sites.Federated;
import dev.garrison.runner.options.Flags;
import dev.garrison.runner.trainers.TrainerParts;
import dev.garrison.runner.transport.sites.RehearsedModels;
import dev.garrison.sites.member.PersonalModel;
import java.util.List;
import java.util.stream.Collectors;

/** The models that rehearsed sites choose at the end of a run. */
final class PersonalModels {
  private PersonalModels() {}

  /** Chooses them, and says so in the run's outcome. */
  static RehearsedModels choose(
      TrainerParts parts, List<String> names, long step, List<Parameters> kept) {
    Federated sites = (Federated) parts.experiment();
    long gradients = step * Math.max(1, parts.config().rounds().localSteps());
    List<PersonalModel> chosen =
        Streams.zip(
                sites.rehearsed().stream(),
                kept.stream(),
                (site, start) ->
                    PersonalModel.choose(
                        parts.replica(),
                        sites,
                        site.train(),
                        start,
                        gradients,
                        parts.config().numerics().seed()))
            .toList();
    parts
        .notes()
        .put(
            "personal",
            Streams.zip(
                    names.stream(),
                    chosen.stream(),
                    (name, model) -> name + " keeps " + model.description())
                .collect(
                    Collectors.joining(
                        "; ",
                        "the final scores of single sites are those of their personal models, and all other scores are the joint model's: ",
                        "")));
    return new RehearsedModels(chosen.stream().map(PersonalModel::tensors).toList());
  }

  /** Whether a run asks for them; refuses a run that cannot have any. */
  static boolean areWanted(TrainerParts parts) {
    if (!parts.config().data().personal()) {
      return false;
    } else if (!parts.config().isFederated()) {
      throw Flags.PERSONAL.refusal(
          "only sites have test examples of their own; give --site-data, or leave it out");
    } else if (ModelWithGradient.lacksOutputs(parts.experiment().model())) {
      throw Flags.PERSONAL.refusal("this model gives no predictions to compare; leave it out");
    }
    return true;
  }
}
