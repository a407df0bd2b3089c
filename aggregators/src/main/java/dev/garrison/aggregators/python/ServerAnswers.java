package dev.garrison.aggregators.python;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.Weights;
import dev.garrison.aggregators.WorkerIds;
import dev.garrison.core.ParameterRanges;
import java.io.IOException;
import java.util.List;

/** Answers the questions of {@code server_view.py}. A loss or gradient in turn calls Python. */
record ServerAnswers(RuleContext context) {
  void answer(String question, PythonConnection python, Proposals proposals) throws IOException {
    switch (question) {
      case "worker-count" -> python.reply(new float[0], context.get(WorkerIds.class).count());
      case "weights" -> writeWeights(python);
      case "shapes" -> writeShapes(python, proposals.dimension());
      case "rate" -> python.reply(new float[] {context.get(ServerParameters.class).rate()});
      default -> {
        float[] row = new float[proposals.dimension()];
        if (question.equals("loss") || question.equals("gradient")) {
          python.readRows(row);
        }
        python.reply(
            PythonCaller.current().meanwhile(() -> compute(question, proposals.step(), row)));
      }
    }
  }

  /** The row has the question's point, or else gets the answer. */
  private float[] compute(String question, long step, float[] row) {
    return switch (question) {
      case "parameters" -> {
        context.get(ServerParameters.class).copyTo(row);
        yield row;
      }
      case "update" -> {
        context.get(TrustedGradient.class).compute(step, row);
        yield row;
      }
      case "loss" -> new float[] {context.get(TrustedGradient.class).loss(row)};
      case "gradient" -> {
        float[] gradient = new float[row.length];
        context.get(TrustedGradient.class).gradient(row, gradient);
        yield gradient;
      }
      default -> throw new IllegalStateException("unknown question " + question);
    };
  }

  /** Reads some workers' ids, and replies with their weights. */
  private void writeWeights(PythonConnection python) throws IOException {
    int[] workers = python.readInts();
    float[] weights = new float[workers.length];
    for (int k = 0; k < workers.length; k++) {
      weights[k] = (float) context.get(Weights.class).of(workers[k]);
    }
    python.reply(weights);
  }

  /** Describes a model that Python does not have itself. */
  private void writeShapes(PythonConnection python, int dimension) throws IOException {
    List<ParameterRanges.Tensor> tensors = context.get(ParameterRanges.class).layout(dimension);
    python.writeInts(tensors.size());
    for (ParameterRanges.Tensor tensor : tensors) {
      python.writeText(tensor.name());
      python.writeList(Ints.toArray(tensor.shape()));
    }
    python.flush();
  }
}
