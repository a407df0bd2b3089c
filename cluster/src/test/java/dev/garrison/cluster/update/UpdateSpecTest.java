package dev.garrison.cluster.update;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.io.Resources;
import com.google.common.primitives.Floats;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import dev.garrison.cluster.codec.ChosenCodec;
import dev.garrison.cluster.codec.Codec;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.wire.NodeMethod;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.core.PluginRegistry;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class UpdateSpecTest {
  private static final UpdateSpec RELEASED =
      UpdateSpec.of(0.1f, 0.9f, PluginSpec.parse("top-k,ratio:0.01"));
  private static final UpdateSpec PRIVATE = RELEASED.with(new Privacy(0.05, 1.75, 1, 300));

  @Test
  void givesTheUpdatesThatPythonDoes() throws IOException {
    for (JsonElement shared : vectors("updates")) {
      UpdateSpec spec = spec(shared.getAsJsonObject().get("stages").getAsString());
      Transforms worker = new Transforms(spec, Custody.SIMULATED, 0, 3, new Seed(0));
      for (JsonElement step : shared.getAsJsonObject().getAsJsonArray("steps")) {
        float[] update = floats(text(step, 0));
        worker.apply(0, update);
        assertArrayEquals(floats(text(step, 1)), update, spec + " " + step);
      }
    }
  }

  @Test
  void refusesByNameWhatPythonDoes() throws IOException {
    try (PluginRegistry codecs = PluginRegistry.load(List.of(Codec.KIND), List.of())) {
      for (JsonElement shared : vectors("refusals")) {
        String said =
            assertThrows(
                    UserException.class,
                    () -> ChosenCodec.of(codecs, spec(text(shared, 0)).codec()),
                    shared::toString)
                .getMessage();
        assertTrue(said.contains(text(shared, 1)), said);
      }
    }
  }

  @Test
  void aStageHasNoOtherName() {
    for (String stage : List.of(WorkerClip.class.getName() + ",norm:1", "clip,Norm:1")) {
      String said =
          assertThrows(UserException.class, () -> RELEASED.with(List.of(PluginSpec.parse(stage))))
              .getMessage();
      assertTrue(said.contains("unknown"), said);
    }
  }

  @Test
  void theStagesReachSitesAndNodes() {
    for (UpdateSpec spec :
        List.of(
            RELEASED,
            PRIVATE,
            spec("sample gradient momentum,beta:0.5 clip,norm:1 codec,name:sign"))) {
      Task.Builder task = Task.newBuilder();
      Open.Builder open = Open.newBuilder().setProtocol(NodeMethod.PROTOCOL);
      StageMessages.write(spec, task);
      StageMessages.write(spec, open);
      assertEquals(spec, StageMessages.read(task.build()));
      assertEquals(spec, StageMessages.read(open.build()));

      boolean released = spec.equals(RELEASED);
      assertThrows(UserException.class, () -> StageMessages.read(task.clearStages().build()));
      assertEquals(released, spec.equals(StageMessages.read(open.clearStages().build())));
    }
  }

  @Test
  void aTaskCannotShowOneCodecAndUseAnother() {
    Task.Builder task = Task.newBuilder();
    StageMessages.write(RELEASED, task);
    Task changed = task.setCodec("sign").build();
    assertEquals(
        "it names two codecs, sign and top-k,ratio:0.01",
        assertThrows(UserException.class, () -> StageMessages.read(changed)).getMessage());
  }

  @Test
  void aCheckpointsMemoryIsNotChangedByLaterSteps() {
    Transforms worker =
        new Transforms(
            spec("sample gradient momentum,beta:0.5 codec,name:sign"),
            Custody.SIMULATED,
            0,
            1,
            new Seed(0));
    worker.apply(0, floats("2"));
    Map<String, float[]> saved = worker.state();
    worker.apply(1, floats("8"));
    worker.restore(saved);
    worker.apply(1, floats("8"));
    assertArrayEquals(floats("1"), saved.get("momentum"));
    assertArrayEquals(floats("4.5"), worker.state().get("momentum"));
  }

  private static JsonArray vectors(String kind) throws IOException {
    return JsonParser.parseString(Resources.toString(Resources.getResource("stages.json"), UTF_8))
        .getAsJsonObject()
        .getAsJsonArray(kind);
  }

  private static String text(JsonElement pair, int index) {
    return pair.getAsJsonArray().get(index).getAsString();
  }

  private static UpdateSpec spec(String text) {
    return UpdateSpec.of(Splitter.on(' ').splitToStream(text).map(PluginSpec::parse).toList());
  }

  private static float[] floats(String text) {
    return Floats.toArray(Splitter.on(' ').splitToStream(text).map(Float::valueOf).toList());
  }
}
