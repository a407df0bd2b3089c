package dev.garrison.experiments;

import com.google.common.net.HostAndPort;
import dev.garrison.core.DataShape;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.Optional;
import org.bytedeco.javacpp.BytePointer;
import org.bytedeco.javacpp.PointerScope;
import org.tensorflow.Graph;
import org.tensorflow.Session;
import org.tensorflow.internal.c_api.TF_Graph;
import org.tensorflow.internal.c_api.TF_Session;
import org.tensorflow.internal.c_api.TF_SessionOptions;
import org.tensorflow.internal.c_api.TF_Status;
import org.tensorflow.internal.c_api.global.tensorflow;
import org.tensorflow.proto.ConfigProto;

/**
 * A replica's graph on a TensorFlow server. It connects when the first gradient is computed. Closed
 * after its lanes and before the replica. One thread at a time.
 */
public final class RemoteSession implements AutoCloseable {
  private final GradientSessions sessions;

  RemoteSession(
      ModelGraph graph,
      DataShape data,
      OneDnn kernels,
      Optional<KernelChecks> checks,
      HostAndPort server,
      ConfigProto config) {
    this.sessions =
        new GradientSessions(
            graph,
            data,
            kernels,
            config.getDeviceCountOrDefault("GPU", 1) > 0,
            checks,
            Optional.of(server),
            own -> open(own, "grpc://" + server, config.toByteArray()));
  }

  /** TensorFlow Java has no public way to give a session a target. */
  private static Session open(Graph graph, String target, byte[] config) {
    try (PointerScope scope = new PointerScope()) {
      Field handle = Graph.class.getDeclaredField("nativeHandle");
      handle.setAccessible(true);
      Constructor<Session> constructor =
          Session.class.getDeclaredConstructor(Graph.class, TF_Session.class);
      constructor.setAccessible(true);
      TF_Status status = TF_Status.newStatus();
      TF_SessionOptions options = TF_SessionOptions.newSessionOptions();
      tensorflow.TF_SetTarget(options, target);
      tensorflow.TF_SetConfig(options, new BytePointer(config), config.length, status);
      status.throwExceptionIfNotOK();
      TF_Session opened = TF_Session.newSession((TF_Graph) handle.get(graph), options, status);
      status.throwExceptionIfNotOK();
      opened.retainReference();
      return constructor.newInstance(graph, opened);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("this version of TensorFlow Java has other internals", e);
    }
  }

  /** As {@link Replica#lane}. It and its gradients throw if the server fails. */
  public GradientComputer lane(int batchSize) {
    return sessions.lane(batchSize);
  }

  @Override
  public void close() {
    sessions.close();
  }
}
