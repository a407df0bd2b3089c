package dev.garrison.cluster.attack;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.Lists;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.aggregators.python.ExampleField;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.attacks.RemoteInputs;
import dev.garrison.core.DataShape;
import dev.garrison.experiments.formats.InputRange;
import dev.garrison.experiments.python.PythonArrays;
import dev.garrison.experiments.python.PythonExperiment;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Leaves a backdoor's trigger to Python, since only that sees the inputs. */
record PythonEncoding(PythonExperiment experiment) implements RemoteInputs {
  @Override
  public DataShape shape() {
    return experiment.train().shape();
  }

  @Override
  public boolean gives(String keyword) {
    return PythonCaller.current().ask("gives", keyword) != 0;
  }

  @Override
  public int classNumber(String name) {
    return new SchemaEncoding(experiment).classNumber(name);
  }

  @Override
  public Optional<Map<Integer, Float>> trigger() {
    if (!experiment.hasTrigger()) {
      throw new IllegalArgumentException(
          "the inputs stay in Python; give trigger=FUNCTION to mark them");
    }
    return Optional.of(Map.of(ExampleField.TRIGGER.at(0), 1f));
  }

  @Override
  public List<Integer> dimensions() {
    return arrays().dimensions();
  }

  @Override
  public float[] white() {
    return Floats.toArray(Lists.transform(arrays().ranges(), InputRange::max));
  }

  @Override
  public float[] black() {
    return Floats.toArray(Lists.transform(arrays().ranges(), InputRange::min));
  }

  @Override
  public Map<Integer, Float> cell(String column, Optional<String> value) {
    checkArgument(
        dimensions().size() == 1,
        "images in Python have no columns; give top and left, or trigger=FUNCTION");
    Integer index = Ints.tryParse(column);
    int last = dimensions().get(0) - 1;
    checkArgument(
        index != null && index >= 0 && index <= last,
        "there is no column \"%s\"; give an input's index, 0 to %s",
        column,
        last);
    Optional<Float> input = value.map(Floats::tryParse).filter(Float::isFinite);
    checkArgument(
        input.isPresent(),
        "column %s needs a finite number after =; give one, or give trigger=FUNCTION and name no columns",
        column);
    return Map.of(index, input.get());
  }

  @Override
  public Map<Integer, Float> register(Map<Integer, Float> values, float opacity) {
    return Map.of(ExampleField.TRIGGER.at(0), (float) arrays().register(values, opacity));
  }

  private static PythonArrays arrays() {
    return PythonArrays.find()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "the inputs are not arrays of finite real numbers with one shape; give trigger=FUNCTION to mark them, and name no columns"));
  }
}
