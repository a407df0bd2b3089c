package dev.garrison.sites.member;

import com.google.protobuf.ByteString;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.FileDigests;
import dev.garrison.core.files.ScratchFolder;
import dev.garrison.experiments.Experiment;
import dev.garrison.experiments.ModelExport;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.ProbabilityNote;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.inference.InferenceGraph;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.sites.SiteData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The models in a home, each an ordinary export. */
public final class HomeModels {
  private static final String JOINT = "model";
  private static final String FINE_TUNED = "fine-tuned";
  private static final String ALONE = "trained-alone";
  private static final String TASK = "model-task";

  /** The server's model lies within the one that the site fitted, so that both move as one. */
  private static final String UNFITTED = "joint";

  private final Path home;
  private final Optional<ByteString> mapping;

  HomeModels(Path home) {
    this(home, Optional.empty());
  }

  private HomeModels(Path home, Optional<ByteString> mapping) {
    this.home = home;
    this.mapping = mapping;
  }

  /** Has exports carry a table's mapping as it is now, so that they predict from such tables. */
  HomeModels exportingFor(SiteData data) throws IOException {
    Optional<Path> file = data.mapping();
    return new HomeModels(
        home,
        file.isPresent()
            ? Optional.of(ByteString.copyFrom(Files.readAllBytes(file.get())))
            : Optional.empty());
  }

  /**
   * The export that a home predicts with: a model of its own if one was kept, and otherwise the
   * joint one. Empty if the folder is no home.
   *
   * @throws UserException if the home has no model
   */
  public static Optional<Path> current(Path dir) {
    if (!HomeFiles.isHome(dir)
        || Files.exists(dir.resolve("run.json"))
        || Files.exists(dir.resolve("saved_model.pb"))) {
      return Optional.empty();
    }
    HomeFormat.check(dir);
    return Stream.of(FINE_TUNED, ALONE)
        .map(dir::resolve)
        .filter(Files::isDirectory)
        .findFirst()
        .or(() -> Optional.of(new HomeModels(dir).joint()));
  }

  /**
   * Returns the export of a home's model as the server sent it. Empty if the folder is no home.
   *
   * @throws UserException if the home lacks that model
   */
  public static Optional<Path> asDelivered(Path dir) {
    if (current(dir).isEmpty()) {
      return Optional.empty();
    }
    HomeModels models = new HomeModels(dir);
    if (models.unfitted().isEmpty() && ProbabilityNote.SITE_BIAS.isIn(models.joint())) {
      throw new UserException(
          dir
              + ": has the joint model only with this site's output bias, as 0.6.0 saved it; "
              + ModelOrigin.REMEDY);
    }
    return Optional.of(models.unfitted().orElse(models.joint()));
  }

  /** Says which model a result of {@link #current} is. */
  public static String describe(Path export) {
    return switch (export.getFileName().toString()) {
      case FINE_TUNED -> "the joint model, fine-tuned at this site";
      case ALONE -> "a model that this site trained alone";
      default ->
          "the joint model"
              + (ProbabilityNote.SITE_BIAS.isIn(export) ? ", with this site's output bias" : "");
    };
  }

  /** Whether a folder is a home's joint model, or was fine-tuned from it, in any of its runs. */
  public static boolean isJoint(Path export) {
    if (ProbabilityNote.SITE_BIAS.isIn(export) || ProbabilityNote.JOINT.isIn(export)) {
      // Copies from two homes differ in their biases, so equal weights would not reveal them
      return true;
    }
    return (export.endsWith(JOINT) || export.endsWith(FINE_TUNED))
        && (HomeFiles.isHome(export.resolve(".."))
            || (export.toAbsolutePath().getParent().resolveSibling("").endsWith("earlier")
                && HomeFiles.isHome(export.resolve("../../.."))));
  }

  /** Whether a folder has the name of a model of a home's latest result. */
  static boolean isCurrent(Path export) {
    return export.endsWith(JOINT) || export.endsWith(FINE_TUNED) || export.endsWith(ALONE);
  }

  Path joint() {
    if (Files.isDirectory(home.resolve(JOINT))) {
      return home.resolve(JOINT);
    }
    throw new UserException(
        home
            + (Files.exists(home.resolve("model.safetensors"))
                ? ": holds the tensors of a Python site's model; load model.safetensors in the program that has the model"
                : ": this home has no model yet; it gets one when a run that the site takes part in is complete"));
  }

  /** Returns the export of the server's model, if the home keeps it beside a fitted one. */
  Optional<Path> unfitted() {
    return Optional.of(joint().resolve(UNFITTED)).filter(Files::isDirectory);
  }

  StoredTask task() throws IOException {
    return StoredTask.read(joint().resolveSibling(TASK));
  }

  static ModelValues values(Path export, StoredTask stored) throws IOException {
    FileDigests.check(
        export, List.of("saved_model.pb", Schema.FILE_NAME, FileDigests.EXPORTED_WEIGHTS));
    float[] all =
        InferenceGraph.parse(ModelFile.HERE.read(export.resolve("saved_model.pb")).read())
            .readValues(export, new ReplicaOptions(stored.task().getWorkerThreads(), false, 0, 0));
    int dimension = (int) stored.task().getDimension();
    if (all.length != dimension + stored.task().getStateSize()) {
      throw new UserException(export + ": is not the model that the site saved; restore it");
    }
    return new ModelValues(
        stored.step(),
        Arrays.copyOf(all, dimension),
        Arrays.copyOfRange(all, dimension, all.length));
  }

  /**
   * Saves a run's result. The models before it move to a numbered folder in {@code earlier}.
   *
   * @param unfitted the server's model, if the site has changed its bias
   */
  Path saveJoint(
      StoredTask task,
      Experiment experiment,
      ModelValues model,
      Optional<ProbabilityNote> note,
      Optional<ModelValues> unfitted)
      throws IOException {
    try (ScratchFolder draft = ScratchFolder.in(home, "new-")) {
      export(draft.resolve(JOINT), experiment, model, note);
      if (unfitted.isPresent()) {
        export(
            draft.resolve(JOINT).resolve(UNFITTED),
            experiment,
            unfitted.get(),
            Optional.of(ProbabilityNote.JOINT));
        HomeFormat.WITH_SERVERS_MODEL.raise(home);
      }
      task.write(Files.createDirectory(draft.resolve(TASK)));
      Durable.sync(draft.path());
      // In this order, a crash never leaves a model beside the task of another
      archive(FINE_TUNED, ALONE, JOINT, TASK);
      Durable.move(draft.resolve(TASK), home.resolve(TASK));
      return Durable.move(draft.resolve(JOINT), home.resolve(JOINT));
    }
  }

  /** Has the home predict with a chosen model. */
  void savePersonal(Experiment experiment, PersonalModel model) throws IOException {
    switch (model.kind) {
      case JOINT -> archive(FINE_TUNED, ALONE);
      case FINE_TUNED -> saveFineTuned(experiment, model.values);
      case ALONE -> {
        HomeFormat.WITH_OWN_MODEL.raise(home);
        saveOwn(ALONE, experiment, model.values);
      }
    }
  }

  Path saveFineTuned(Experiment experiment, ModelValues model) throws IOException {
    return saveOwn(FINE_TUNED, experiment, model);
  }

  private Path saveOwn(String name, Experiment experiment, ModelValues model) throws IOException {
    try (ScratchFolder draft = ScratchFolder.in(home, "new-")) {
      export(draft.resolve(name), experiment, model, Optional.empty());
      Durable.sync(draft.path());
      archive(FINE_TUNED, ALONE);
      return Durable.move(draft.resolve(name), home.resolve(name));
    }
  }

  private void export(
      Path dir, Experiment experiment, ModelValues model, Optional<ProbabilityNote> note)
      throws IOException {
    try (Parameters tensors = model.tensors()) {
      ModelExport.savedModel(dir, experiment, tensors, note);
    } catch (UserException e) {
      if (!(e.getCause() instanceof IOException)) {
        throw e;
      }
      throw new IOException(
          home
              + ": the model cannot be saved: "
              + Reason.of(e.getCause())
              + "; correct that, "
              + ModelOrigin.REMEDY,
          e);
    }
    if (mapping.isPresent()) {
      Files.write(dir.resolve(SiteData.MAPPING), mapping.get().toByteArray());
      FileDigests.record(dir, List.of(SiteData.MAPPING));
    }
  }

  private void archive(String... names) throws IOException {
    int number = 1;
    while (Files.exists(home.resolve("earlier/" + number))) {
      number++;
    }
    for (String name : names) {
      if (Files.exists(home.resolve(name))) {
        Durable.move(
            home.resolve(name),
            Durable.createFolders(home.resolve("earlier/" + number)).resolve(name));
      }
    }
  }
}
