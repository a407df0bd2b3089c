package dev.garrison.experiments.imported;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import dev.garrison.core.Batch;
import dev.garrison.core.DataShape;
import dev.garrison.core.Seed;
import dev.garrison.core.UserException;
import dev.garrison.experiments.GradientComputer;
import dev.garrison.experiments.ModelFile;
import dev.garrison.experiments.Parameters;
import dev.garrison.experiments.Replica;
import dev.garrison.experiments.ReplicaOptions;
import dev.garrison.experiments.Samples;
import dev.garrison.experiments.schema.ArrayInputs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportedStateTest {
  private static final DataShape DATA = new DataShape(ImmutableList.of(2), 0);
  private static final float[] NO_STATE = {};

  @TempDir Path folder;

  @Test
  void workersReportAveragesAndDrawFromTheSeed() {
    Batch batch = new Batch(DATA, 2);
    System.arraycopy(new float[] {1, 10, 3, 30}, 0, batch.inputs(), 0, 4);
    try (Replica replica = replica();
        Parameters parameters = Parameters.copyOf(new float[] {1, 1});
        GradientComputer lane = replica.lane(2)) {
      float[] gradient = new float[2];
      float[] state = new float[2];
      float loss = lane.gradient(parameters, batch, new Seed(1), gradient, state);
      assertArrayEquals(new float[] {2, 20}, state);
      assertEquals(gradient[0] + gradient[1], loss);

      assertEquals(loss, lane.gradient(parameters, batch, new Seed(1), gradient, NO_STATE));
      assertNotEquals(loss, lane.gradient(parameters, batch, new Seed(2), gradient, NO_STATE));
    }
  }

  @Test
  void evaluationsUseTheAverages() {
    try (Replica replica = replica();
        Parameters parameters = replica.initialModel(replica.initialParameters(new Seed(1)))) {
      assertEquals(2, replica.stateSize());
      float[] first = new float[2];
      parameters.copyTo(first);
      assertEquals(DrawingFunctions.FIRST_PARAMETER, first[0]);
      assertEquals(
          2 * DrawingFunctions.FIRST_AVERAGE,
          replica.evaluate(parameters, new Samples(DATA, 1, 1), 1).loss());
    }
  }

  @Test
  void averagesNeedFirstValues() {
    Path dir = folder.resolve("model");
    SavedModels.write(dir, List.of(DrawingFunctions::gradient, DrawingFunctions::evaluate));
    assertEquals(
        "saved-model " + dir + ": no signature initial, which a state needs",
        assertThrows(
                UserException.class,
                () ->
                    ImportedModel.load(
                        ModelFile.HERE, dir, false, DATA, new ArrayInputs(DATA.input())))
            .getMessage());
  }

  private Replica replica() {
    Path dir = folder.resolve("model");
    SavedModels.write(
        dir,
        List.of(DrawingFunctions::gradient, DrawingFunctions::evaluate, DrawingFunctions::initial));
    return new Replica(
        ImportedModel.load(ModelFile.HERE, dir, false, DATA, new ArrayInputs(DATA.input())),
        DATA,
        ReplicaOptions.defaults());
  }
}
