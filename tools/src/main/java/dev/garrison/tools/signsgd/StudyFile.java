package dev.garrison.tools.signsgd;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import dev.garrison.core.Reason;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.UncheckedIo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * {@code signsgd.json}: describes the run in a folder and its result.
 *
 * @param study the run's settings
 * @param data absolute path of the data's files; empty if the data are generated
 * @param result means over the workers after the last epoch; empty until the run is complete
 */
public record StudyFile(Study study, Optional<Path> data, Optional<Scores> result) {
  private static final String NAME = "signsgd.json";
  private static final Gson GSON = new GsonBuilder().setPrettyPrinting().create();

  /** Whether the run has made all its epochs. */
  public boolean isFinished() {
    return result.isPresent();
  }

  /** Writes the file into a folder, which it makes if necessary. */
  void write(Path folder) {
    JsonObject json = StoredFormat.STUDY.newObject();
    json.addProperty("nprocs", study.nprocs());
    json.addProperty("dataset", study.data().label());
    json.addProperty("net", study.net());
    json.addProperty("optimizer", study.optimizer().label());
    json.addProperty("blind-inv", study.blind());
    json.addProperty("byzantine", study.byzantine());
    json.addProperty("lr", study.lr());
    json.addProperty("lr-decay-step", study.decayStep());
    json.addProperty("lr-decay-rate", study.decayRate());
    json.addProperty("momentum", study.momentum());
    json.addProperty("weight-decay", study.weightDecay());
    json.addProperty("epochs", study.epochs());
    json.addProperty("seed", study.seed());
    data.ifPresent(dir -> json.addProperty("data-dir", dir.toString()));
    json.addProperty("finished", isFinished());
    result.ifPresent(scores -> write(scores, json));
    UncheckedIo.run(() -> Durable.write(folder.resolve(NAME), GSON.toJson(json) + "\n"));
  }

  private static void write(Scores scores, JsonObject json) {
    json.addProperty("training-loss", scores.trainingLoss());
    json.addProperty("test-loss", scores.testLoss());
    if (!Double.isNaN(scores.testAcc())) {
      json.addProperty("training-acc", scores.trainingAcc());
      json.addProperty("test-acc", scores.testAcc());
    }
  }

  /**
   * Reads the file of a folder.
   *
   * @return empty if the folder has none
   * @throws UserException if the file has another format
   */
  public static Optional<StudyFile> read(Path folder) {
    Path file = folder.resolve(NAME);
    if (!Files.isRegularFile(file)) {
      return Optional.empty();
    }
    JsonObject json;
    try {
      json = JsonParser.parseString(Files.readString(file)).getAsJsonObject();
    } catch (IOException | JsonParseException | IllegalStateException e) {
      throw damaged(file, e);
    }
    // Formats 1 and 2 lack only the mark
    StoredFormat.STUDY.check(file, json);
    try {
      return Optional.of(parse(json));
    } catch (JsonParseException
        | IllegalArgumentException
        | IllegalStateException
        | UnsupportedOperationException
        | UserException e) {
      throw damaged(file, e);
    }
  }

  private static UserException damaged(Path file, Exception e) {
    return new UserException(
        "%s: not what bin/signsgd writes (%s); move it away".formatted(file, Reason.of(e)), e);
  }

  private static StudyFile parse(JsonElement json) {
    return new StudyFile(
        new Study(
            get(json, "nprocs").getAsInt(),
            DataName.parse(get(json, "dataset").getAsString()),
            get(json, "net").getAsString(),
            Method.parse("optimizer", get(json, "optimizer").getAsString()),
            get(json, "blind-inv").getAsInt(),
            get(json, "byzantine").getAsInt(),
            get(json, "lr").getAsDouble(),
            get(json, "lr-decay-step").getAsInt(),
            get(json, "lr-decay-rate").getAsDouble(),
            get(json, "momentum").getAsDouble(),
            get(json, "weight-decay").getAsDouble(),
            get(json, "epochs").getAsInt(),
            get(json, "seed").getAsLong()),
        Optional.ofNullable(json.getAsJsonObject().get("data-dir"))
            .map(dir -> Path.of(dir.getAsString())),
        get(json, "finished").getAsBoolean() ? Optional.of(scores(json)) : Optional.empty());
  }

  private static Scores scores(JsonElement json) {
    boolean accuracy = json.getAsJsonObject().has("test-acc");
    return new Scores(
        get(json, "training-loss").getAsDouble(),
        accuracy ? get(json, "training-acc").getAsDouble() : Double.NaN,
        get(json, "test-loss").getAsDouble(),
        accuracy ? get(json, "test-acc").getAsDouble() : Double.NaN);
  }

  private static JsonElement get(JsonElement json, String name) {
    JsonElement value = json.getAsJsonObject().get(name);
    if (value == null) {
      throw new JsonParseException("no \"" + name + "\"");
    }
    return value;
  }
}
