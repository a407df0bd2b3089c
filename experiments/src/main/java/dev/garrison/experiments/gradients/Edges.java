package dev.garrison.experiments.gradients;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.graph.Traverser;
import java.lang.reflect.Field;
import java.util.List;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.internal.c_api.TF_Graph;
import org.tensorflow.internal.c_api.TF_Input;
import org.tensorflow.internal.c_api.TF_Output;
import org.tensorflow.internal.c_api.TF_Status;
import org.tensorflow.internal.c_api.global.tensorflow;

/** Follows and changes the edges of a graph that is being built. */
public final class Edges {
  private Edges() {}

  /** Returns the operations that some results need, each after its inputs. */
  public static ImmutableList<GraphOperation> ancestors(List<? extends Operand<?>> results) {
    return ImmutableList.copyOf(
        Traverser.forGraph(Edges::producers)
            .depthFirstPostOrder(Lists.transform(results, Edges::producer)));
  }

  /** Returns the operations that compute an operation's inputs. */
  public static List<GraphOperation> producers(GraphOperation op) {
    return Lists.transform(op.inputs(), Edges::producer);
  }

  static GraphOperation producer(Operand<?> value) {
    return (GraphOperation) value.op();
  }

  /** Gives an operation another input, which only TensorFlow's C interface can do. */
  static void replaceInput(GraphOperation op, int index, Output<?> value) {
    try (TF_Status status = TF_Status.newStatus();
        TF_Output from = new TF_Output();
        TF_Input to = new TF_Input()) {
      Field handle = Graph.class.getDeclaredField("nativeHandle");
      handle.setAccessible(true);
      tensorflow.TF_UpdateEdge(
          (TF_Graph) handle.get(op.env()),
          from.oper(producer(value).getUnsafeNativeHandle()).index(value.index()),
          to.oper(op.getUnsafeNativeHandle()).index(index),
          status);
      status.throwExceptionIfNotOK();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("this version of TensorFlow Java is not supported", e);
    }
  }
}
