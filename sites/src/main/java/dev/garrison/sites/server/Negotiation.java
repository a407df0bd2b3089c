package dev.garrison.sites.server;

import com.google.common.collect.ImmutableSet;
import dev.garrison.cluster.sites.proto.Hello;
import dev.garrison.cluster.sites.proto.Stage;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.wire.PeerText;
import dev.garrison.core.PluginSpec;
import dev.garrison.sites.federation.SiteFeatures;
import dev.garrison.sites.federation.SiteMethods;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Compares what a site can do with what a task needs. */
record Negotiation(Hello hello, Task task) {
  private static final ImmutableSet<String> FEATURES =
      ImmutableSet.of(
          SiteFeatures.LABELS,
          SiteFeatures.ORDER,
          SiteFeatures.SAME_MODEL,
          SiteFeatures.VALIDATION,
          SiteFeatures.VALIDATION_BY_CLASS,
          SiteFeatures.METRICS,
          SiteFeatures.OWN_BIAS,
          SiteFeatures.CLASS_COUNTS,
          SiteFeatures.LOOK_AHEAD,
          SiteFeatures.SETTINGS,
          SiteFeatures.HELD_TENSORS,
          SiteFeatures.EVALUATE_ONLY,
          SiteFeatures.AWAIT_RESULT);

  boolean evaluatesOnly() {
    return hello.getRequiredFeaturesList().contains(SiteFeatures.EVALUATE_ONLY);
  }

  boolean has(String feature) {
    return hello.getFeaturesList().contains(feature)
        || hello.getRequiredFeaturesList().contains(feature);
  }

  /** Whether the site's scores would reveal what the noise on its updates is to hide. */
  boolean isPrivate() {
    return !evaluatesOnly() && stages().contains("private-gradient");
  }

  /** Only sites with a seat validate, since f counts no others. */
  boolean validates() {
    return wantsValidation() && has(SiteFeatures.VALIDATION);
  }

  private boolean wantsValidation() {
    return task.getFeaturesList().contains(SiteFeatures.VALIDATION) && !evaluatesOnly();
  }

  /** A line on the scores that the run asks for and the site cannot give. It joins all the same. */
  Optional<String> omissions() {
    List<String> lacking = new ArrayList<>();
    if (wantsValidation() && !validates()) {
      lacking.add("validation loss");
    }
    if (task.getFeaturesList().contains(SiteFeatures.METRICS) && !has(SiteFeatures.METRICS)) {
      lacking.add("AUC or balanced accuracy");
    }
    return lacking.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "reports no %s; it needs Garrison 0.5.0 or later%s"
                .formatted(
                    String.join(", ", lacking),
                    task.getTensorsCount() > 0 ? ", and the argument validate" : ""));
  }

  /**
   * Returns a line if the site cannot fit the bias that the run asks for. It joins all the same.
   */
  Optional<String> missingBias() {
    return task.getFeaturesList().contains(SiteFeatures.OWN_BIAS) && !mayFitBias()
        ? Optional.of(
            "fits no output bias, so its probabilities ignore its own class shares; it needs Garrison 0.9.0 or later, or --personal")
        : Optional.empty();
  }

  /** Without class-counts, a site would score its fitted model in place of the server's. */
  private boolean mayFitBias() {
    return has(SiteFeatures.OWN_BIAS) && has(SiteFeatures.CLASS_COUNTS);
  }

  /** Returns whether the run needs this site's class counts. Only sites with a seat tell them. */
  boolean wantsClassCounts() {
    return task.getFeaturesList().contains(SiteFeatures.CLASS_COUNTS) && !evaluatesOnly();
  }

  /** Whether the task's momentum looks ahead, and the site cannot do that. */
  private boolean lacksLookAhead() {
    return !has(SiteFeatures.LOOK_AHEAD)
        && task.getStagesList().stream()
            .anyMatch(stage -> stage.containsArguments(SiteFeatures.LOOK_AHEAD));
  }

  /** Why the two cannot work together; empty if they can. */
  Optional<String> refusal() {
    if (!hello.getProtocolsList().contains(SiteMethods.PROTOCOL)) {
      return Optional.of(
          hello.getProtocolsList().equals(List.of(1))
              ? "the site speaks only protocol 1, of Garrison 0.2.0; upgrade the site"
              : "the server speaks protocol 2, and the site does not; upgrade the older one");
    }
    List<String> unknown =
        hello.getRequiredFeaturesList().stream().filter(name -> !FEATURES.contains(name)).toList();
    if (!unknown.isEmpty()) {
      return Optional.of(
          "the site requires the feature %s, which the server lacks; upgrade the server"
              .formatted(PeerText.clean(String.join(", ", unknown))));
    }
    if (lacksLookAhead() && !evaluatesOnly()) {
      return Optional.of(
          "the run needs the feature look-ahead, which the site lacks; upgrade the site to Garrison 0.8.0 or later, or ask for a run with --look-ahead never");
    }
    if (wantsClassCounts() && !has(SiteFeatures.CLASS_COUNTS)) {
      return Optional.of(
          "the run needs the feature class-counts, which the site lacks; upgrade the site to Garrison 0.9.0 or later, or ask for a run with --validation-data or --class-weights none");
    }
    List<String> lacking = evaluatesOnly() ? new ArrayList<>() : lackingForUpdates();
    if (task.getFeaturesList().contains(SiteFeatures.LABELS) && !has(SiteFeatures.LABELS)) {
      lacking.add("the feature labels (the initial file names the classes)");
    }
    if (task.getHeldTensorsCount() > 0 && !has(SiteFeatures.HELD_TENSORS)) {
      lacking.add("the feature held-tensors (frozen, tied or local tensors)");
    }
    if (task.getSettingsCount() > 0 && !has(SiteFeatures.SETTINGS)) {
      lacking.add("the feature settings (--site-settings)");
    }
    return lacking.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the run needs %s, which the site lacks; upgrade the site, or ask for a run without that%s"
                .formatted(
                    String.join(" and ", lacking),
                    task.getHeldTensorsCount() > 0 && !has(SiteFeatures.HELD_TENSORS)
                        ? " (marks:false)"
                        : ""));
  }

  private List<String> lackingForUpdates() {
    List<String> known = hello.getStagesList();
    List<String> lacking = new ArrayList<>();
    stages().stream()
        .filter(name -> !known.contains(name))
        .forEach(name -> lacking.add("the stage " + name));
    String codec = PluginSpec.parse(task.getCodec()).name();
    if (!hello.getCodecsList().contains(codec)) {
      lacking.add("the codec " + codec);
    }
    return lacking;
  }

  private List<String> stages() {
    return task.getStagesList().stream().map(Stage::getName).toList();
  }

  /** The task with the features that the site has. */
  Task.Builder agreed() {
    Task.Builder agreed = task.toBuilder().clearFeatures();
    task.getFeaturesList().stream()
        .filter(name -> !name.equals(SiteFeatures.VALIDATION) || validates())
        .filter(
            name -> !name.equals(SiteFeatures.VALIDATION_BY_CLASS) || (validates() && has(name)))
        .filter(name -> !name.equals(SiteFeatures.METRICS) || has(name))
        .filter(name -> !name.equals(SiteFeatures.OWN_BIAS) || mayFitBias())
        .filter(name -> !name.equals(SiteFeatures.CLASS_COUNTS) || wantsClassCounts())
        .forEach(agreed::addFeatures);
    if (!validates()) {
      agreed.clearValidationShare();
    }
    if (!has(SiteFeatures.LABELS)) {
      agreed.clearLabels();
    }
    if (!has(SiteFeatures.ORDER)) {
      agreed.clearOrder();
    }
    if (lacksLookAhead()) {
      agreed
          .getStagesBuilderList()
          .forEach(stage -> stage.removeArguments(SiteFeatures.LOOK_AHEAD));
    }
    if (has(SiteFeatures.SAME_MODEL)) {
      agreed.addFeatures(SiteFeatures.SAME_MODEL);
    }
    if (task.getHeldTensorsCount() > 0) {
      agreed.addFeatures(SiteFeatures.HELD_TENSORS);
    }
    if (task.getSettingsCount() > 0) {
      agreed.addFeatures(SiteFeatures.SETTINGS);
    }
    if (isPrivate() && has(SiteFeatures.AWAIT_RESULT)) {
      agreed.addFeatures(SiteFeatures.AWAIT_RESULT);
    }
    if (evaluatesOnly()) {
      agreed.addFeatures(SiteFeatures.EVALUATE_ONLY);
    }
    return agreed;
  }
}
