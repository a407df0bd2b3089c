package dev.garrison.cluster.update;

import com.google.common.collect.ImmutableMap;
import dev.garrison.cluster.sites.proto.Task;
import dev.garrison.cluster.wire.PluginMessages;
import dev.garrison.cluster.wire.proto.Open;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.UserException;
import java.util.List;

/**
 * An {@link UpdateSpec} on the wire. The fields for the clip and the momentum repeat the stages. A
 * site ignores them, but they are part of the task that its member has approved.
 */
public final class StageMessages {
  private StageMessages() {}

  /** Adds the stages to a site's task. */
  public static void write(UpdateSpec spec, Task.Builder task) {
    task.clearStages()
        .setWorkerClip(spec.clip())
        .setWorkerMomentum(spec.momentum())
        .setCodec(spec.codec().toString());
    spec.stages()
        .forEach(
            stage -> task.addStagesBuilder().setName(stage.name()).putAllArguments(stage.args()));
  }

  /** Adds the stages to a node's run. */
  public static void write(UpdateSpec spec, Open.Builder open) {
    open.clearStages()
        .setWorkerClip(spec.clip())
        .setWorkerMomentum(spec.momentum())
        .setCodec(PluginMessages.of(spec.codec()));
    spec.stages()
        .forEach(
            stage -> open.addStagesBuilder().setName(stage.name()).putAllArguments(stage.args()));
  }

  /** Reads the stages of a task, or refuses them with a {@link UserException}. */
  public static UpdateSpec read(Task task) {
    return read(task.getStagesList(), PluginSpec.parse(task.getCodec()));
  }

  /** Reads the stages of a node's run, or refuses them with a {@link UserException}. */
  public static UpdateSpec read(Open open) {
    PluginSpec codec = PluginMessages.read(open.getCodec());
    return open.getStagesCount() == 0
        ? UpdateSpec.of(open.getWorkerClip(), open.getWorkerMomentum(), codec)
        : read(open.getStagesList(), codec);
  }

  private static UpdateSpec read(
      List<dev.garrison.cluster.sites.proto.Stage> stages, PluginSpec codec) {
    UpdateSpec spec =
        UpdateSpec.of(
            stages.stream()
                .map(stage ->
                    new PluginSpec(stage.getName(), ImmutableMap.copyOf(stage.getArgumentsMap())))
                .toList());
    if (!spec.codec().equals(codec)) {
      throw new UserException("it names two codecs, %s and %s".formatted(codec, spec.codec()));
    }
    return spec;
  }
}
