package dev.garrison.sites.federation;

import com.google.gson.annotations.SerializedName;
import dev.garrison.core.files.Json;
import dev.garrison.experiments.Evaluation;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One site's time in one seat of a run, as {@code sites.json} and checkpoints have it.
 *
 * @param member the hash of its token, which tells it from any other site of that name
 * @param from steps made before it took the seat
 * @param until steps made before it lost the seat; empty while it has it
 * @param present whether it is connected, or was when the run ended
 * @param examples as it claims; 0 if it does not say
 * @param scores its latest, as it claims
 */
public record Tenure(
    String name,
    String member,
    int seat,
    long from,
    OptionalLong until,
    boolean present,
    long examples,
    @Json.Inline Optional<Scores> scores) {

  /** A site's evaluation of one step's model, on its own test examples. */
  public record Scores(
      @SerializedName("scored-step") long step, @Json.Inline Evaluation evaluation) {}

  /** The same after the site has connected or disconnected. */
  public Tenure with(boolean connected, long claim) {
    return new Tenure(name, member, seat, from, until, connected, claim, scores);
  }

  /** The same with later scores. */
  public Tenure scored(Scores latest) {
    return new Tenure(name, member, seat, from, until, present, examples, Optional.of(latest));
  }

  /** The same after the site has lost its seat. */
  public Tenure ended(long step) {
    return new Tenure(name, member, seat, from, OptionalLong.of(step), false, examples, scores);
  }
}
