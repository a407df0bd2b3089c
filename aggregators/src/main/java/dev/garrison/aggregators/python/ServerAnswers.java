package dev.garrison.aggregators.python;

import com.google.common.primitives.Ints;
import dev.garrison.aggregators.Proposals;
import dev.garrison.aggregators.RuleContext;
import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.aggregators.WorkerIds;
import dev.garrison.core.ParameterRanges;
import java.io.IOException;
import java.util.List;

/** Answers the questions of {@code server_view.py}. A loss or gradient in turn calls Python. */
record ServerAnswers(RuleContext context) {
  void answer(String question, PythonConnection python, Proposals proposals) throws IOException {
    float[] row = new float[proposals.dimension()];
    switch (question) {
      case "worker-count" -> python.reply(new float[0], context.get(WorkerIds.class).count());
      case "shapes" -> writeShapes(python, proposals.dimension());
      case "rate" -> python.reply(new float[] {context.get(ServerParameters.class).rate()});
      case "parameters" -> {
        context.get(ServerParameters.class).copyTo(row);
        python.reply(row);
      }
      case "update" -> {
        context.get(TrustedGradient.class).compute(proposals.step(), row);
        python.reply(row);
      }
      case "loss" -> {
        python.readRows(row);
        python.reply(new float[] {context.get(TrustedGradient.class).loss(row)});
      }
      case "gradient" -> {
        python.readRows(row);
        float[] gradient = new float[row.length];
        context.get(TrustedGradient.class).gradient(row, gradient);
        python.reply(gradient);
      }
      default -> throw new IllegalStateException("unknown question " + question);
    }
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
