package dev.garrison.runner.trainers.parts;

import dev.garrison.aggregators.ServerParameters;
import dev.garrison.aggregators.TrustedGradient;
import dev.garrison.core.UserException;
import dev.garrison.experiments.Parameters;
import dev.garrison.runner.optimizers.ServerGraph;
import dev.garrison.runner.schedules.LearningRate;
import java.util.Optional;

/**
 * What a defence sees of one server. A defence is built before the model, so that its mistakes show
 * early; the server is attached afterwards.
 */
public final class ServerView implements ServerParameters, TrustedGradient {
  private Optional<ServerGraph> graph = Optional.empty();
  private Optional<ServerGradient> trusted = Optional.empty();
  private Optional<LearningRate> schedule = Optional.empty();
  private long step = -1;

  /**
   * Attaches the server's parameters, its schedule, and its examples if the rule needs any. This
   * view closes none of them.
   */
  public void attach(ServerGraph graph, LearningRate schedule, Optional<ServerGradient> trusted) {
    this.schedule = Optional.of(schedule);
    this.graph = Optional.of(graph);
    this.trusted = trusted;
  }

  /** Sets the number of the step that begins. */
  public void beginStep(long number) {
    step = number;
  }

  @Override
  public void copyTo(float[] out) {
    try (Parameters now = graph.orElseThrow(() -> tooEarly(ServerParameters.class)).current()) {
      now.copyTo(out);
    }
  }

  @Override
  public float rate() {
    if (step < 0) {
      throw tooEarly(ServerParameters.class);
    }
    return schedule.orElseThrow().at(step);
  }

  @Override
  public void compute(long asked, float[] out) {
    trusted().compute(asked, out);
  }

  @Override
  public float loss(float[] at) {
    return trusted().loss(at);
  }

  @Override
  public float gradient(float[] at, float[] out) {
    return trusted().gradient(at, out);
  }

  private ServerGradient trusted() {
    if (step < 0) {
      throw tooEarly(TrustedGradient.class);
    }
    return trusted.orElseThrow(() ->
        new UserException("the server has no trusted examples")
            .withRemedy("make TrustedGradient a parameter of the rule's own constructor"));
  }

  private static UserException tooEarly(Class<?> type) {
    return new UserException(
            "the defence uses its %s before the first step".formatted(type.getSimpleName()))
        .withRemedy("keep it in a field, and call it within aggregate or apply");
  }
}
