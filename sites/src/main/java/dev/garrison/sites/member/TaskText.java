package dev.garrison.sites.member;

import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.TableInputs;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes a task to the member. Whatever the server wrote is made safe for a terminal. */
final class TaskText {
  private TaskText() {}

  /** One line for the log. */
  static String brief(OfferedTask offer, Optional<String> unit) {
    return "%s: %s; %s; %s".formatted(offer.id(), model(offer, unit), length(offer), stages(offer))
        + furtherScores(offer, "; ");
  }

  /**
   * What will be computed, and what will leave the machine.
   *
   * @param unit that of the site's privacy budget
   * @param data names the site's examples
   */
  static String of(OfferedTask offer, Optional<String> unit, String data) {
    String run = offer.task().getRun();
    return """
    run: %s, %s
    will %s: %s, on %s
    will read: %s
    %s
    """
        .formatted(
            run.isEmpty() ? "unnamed" : run,
            length(offer),
            offer.onlyEvaluates() ? "evaluate" : "train",
            model(offer, unit),
            data,
            columns(offer.recipe().schema()),
            sent(offer)
                + furtherScores(offer, "\n")
                + (offer.fitsBias()
                    ? "\nwill fit: the model's output bias to the training examples; the bias stays here"
                    : ""));
  }

  private static String model(OfferedTask offer, Optional<String> unit) {
    String sampled = unit.map(name -> "one example of each " + name).orElse("each example");
    Task task = offer.task();
    return "%s%s, %s parameters, in batches %s"
        .formatted(
            task.getModel().isEmpty() ? "the server's SavedModel" : PeerText.clean(task.getModel()),
            task.getObjective().isEmpty()
                ? ""
                : " with the objective " + PeerText.clean(task.getObjective()),
            task.getDimension(),
            offer
                .update()
                .privacy()
                .map(privacy -> "that take " + sampled + " with probability " + privacy.rate())
                .orElse(
                    "of "
                        + task.getBatchSize()
                        + (offer.update().balancesClasses()
                            ? " that repeat the examples of rare classes"
                            : "")));
  }

  private static String length(OfferedTask offer) {
    Task task = offer.task();
    return "%s, %s%s"
        .formatted(
            task.getSeats() == 1 ? "one site" : "up to " + task.getSeats() + " sites",
            task.hasPlannedSteps() ? task.getPlannedSteps() + " steps" : "no stated end",
            task.getLocalSteps() > 0
                ? ", " + task.getLocalSteps() + " local steps in each step"
                : "");
  }

  private static String stages(OfferedTask offer) {
    return offer.update().stages().stream()
        .map(stage -> PeerText.clean(stage.toString()))
        .collect(Collectors.joining(" > "));
  }

  private static String columns(Schema schema) {
    return schema.inputs() instanceof TableInputs table
        ? table.columns().stream()
            .map(column -> PeerText.clean(column.name()))
            .collect(
                Collectors.joining(
                    ", ",
                    "the columns ",
                    ", and the label " + PeerText.clean(schema.label().name())))
        : "inputs of shape " + schema.shape().input() + ", and their labels";
  }

  private static String furtherScores(OfferedTask offer, String separator) {
    List<String> scores = new ArrayList<>();
    if (offer.validates()) {
      scores.add(
          "the validation loss on a share of %s of the training examples, which it holds out"
              .formatted(offer.task().getValidationShare()));
    }
    if (offer.asksForMetrics() && !offer.isPrivate()) {
      scores.add("the AUC and balanced accuracy on the test examples");
    }
    return scores.isEmpty()
        ? ""
        : separator
            + "will also send, for any parameters that the server chooses: "
            + String.join("; ", scores);
  }

  private static String sent(OfferedTask offer) {
    if (offer.onlyEvaluates()) {
      return offer.isPrivate()
          ? "will send: no updates and no scores"
          : "will send: the loss and accuracy on the test examples, for any parameters that the server chooses";
    }
    String codec = PeerText.clean(offer.update().codec().toString());
    return "will compute: "
        + stages(offer)
        + "\n"
        + (offer.isPrivate()
            ? "will send: at each step a clipped and noised update of the parameters (%s); for checkpoints, state computed from those updates; no loss, score or number of examples"
                .formatted(codec)
            : "will send: at each step an update of the parameters (%s) and its loss%s; the optimizer's state for checkpoints; the loss and accuracy on the test examples; the number of training examples%s\nThe examples stay here, but updates can reveal them to the server."
                .formatted(
                    codec,
                    offer.task().getStateSize() > 0 ? ", with the batches' statistics" : "",
                    offer.tellsClassCounts() ? " of each class" : ""));
  }
}
