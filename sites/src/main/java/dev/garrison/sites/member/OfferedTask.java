package dev.garrison.sites.member;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import com.google.protobuf.ByteString;
import com.google.protobuf.TextFormat;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.update.UpdateSpec;
import dev.garrison.data.splits.ValidationDraw;
import dev.garrison.experiments.schema.SchemaAnnotations;
import dev.garrison.experiments.schema.Treatment;
import dev.garrison.experiments.sites.SiteRecipe;
import dev.garrison.sites.federation.SiteFeatures;
import java.util.OptionalLong;

/** A server's task with its files, checked without reading any example. Immutable. */
record OfferedTask(Task task, ByteString files, SiteRecipe recipe, UpdateSpec update) {
  /** Names the task whatever the site's seat and the run's progress are. */
  String id() {
    Task.Builder lasting =
        task.toBuilder().clearCertificate().clearSeat().clearCurrentStep().clearFeatures();
    // An upgrade of both ends adds this feature, and must not void an approval
    task.getFeaturesList().stream()
        .filter(name -> !name.equals(SiteFeatures.AWAIT_RESULT))
        .forEach(lasting::addFeatures);
    // The text form sorts the keys of maps, and the binary form need not
    String settings = TextFormat.printer().printToString(lasting);
    return Hashing.sha256()
        .newHasher()
        .putInt(settings.length())
        .putString(settings, UTF_8)
        .putBytes(files.asReadOnlyByteBuffer())
        .hash()
        .toString()
        .substring(0, 32);
  }

  boolean isPrivate() {
    return update.privacy().isPresent();
  }

  boolean letsSpentSitesWait() {
    return task.getFeaturesList().contains(SiteFeatures.AWAIT_RESULT);
  }

  boolean validates() {
    return task.getFeaturesList().contains(SiteFeatures.VALIDATION);
  }

  ValidationDraw validationDraw() {
    return task.getFeaturesList().contains(SiteFeatures.VALIDATION_BY_CLASS)
        ? ValidationDraw.BY_CLASS
        : ValidationDraw.AT_RANDOM;
  }

  boolean asksForMetrics() {
    return task.getFeaturesList().contains(SiteFeatures.METRICS);
  }

  /**
   * Returns whether the site is to fit the output bias. No noise covers that, so a private task
   * never does.
   */
  boolean fitsBias() {
    return task.getFeaturesList().contains(SiteFeatures.OWN_BIAS) && !isPrivate();
  }

  /**
   * Returns whether the site is to tell its class counts. No noise covers them, so a private task
   * never does. Nor does one that asks for no update, which would evade the limits on updates.
   */
  boolean tellsClassCounts() {
    return task.getFeaturesList().contains(SiteFeatures.CLASS_COUNTS)
        && update.balancesClasses()
        && !isPrivate()
        && !onlyEvaluates()
        && stepsLeft().orElse(1) > 0;
  }

  /** Returns whether training treats all classes as equally common. */
  boolean isBalanced() {
    return update.balancesClasses() || update.names().contains("offset-gradient");
  }

  boolean onlyEvaluates() {
    return task.getFeaturesList().contains(SiteFeatures.EVALUATE_ONLY);
  }

  /** The steps that the server says are to come; empty if it names no end. */
  OptionalLong stepsLeft() {
    return task.hasPlannedSteps()
        ? OptionalLong.of(Math.max(0, task.getPlannedSteps() - task.getCurrentStep()))
        : OptionalLong.empty();
  }

  int gradientsPerStep() {
    return Math.max(1, task.getLocalSteps());
  }

  /** All that the server decides about how the site's examples are read. */
  String schemaText() {
    String sent = files.substring(0, (int) task.getSchemaLength()).toStringUtf8();
    Treatment treatment = SchemaAnnotations.parse(sent, "its schema").treatment();
    return SchemaAnnotations.NONE
        .withTreatment(Treatment.of(treatment.placeholders()))
        .withUnits(task.getUnitsMap())
        .withDisplayedImages(task.getDisplayedImages())
        .toJson(recipe.schema());
  }
}
