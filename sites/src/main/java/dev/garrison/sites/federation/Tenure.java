package dev.garrison.sites.federation;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.UserJson;
import dev.garrison.experiments.Evaluation;
import java.util.Collection;
import java.util.List;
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
    Optional<Scores> scores) {
  /** The file's name in a run's folder. */
  public static final String FILE = "sites.json";

  /** A site's evaluation of one step's model, on its own test examples. */
  public record Scores(long step, Evaluation evaluation) {}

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

  /** The same with the sites' statuses. */
  public static String text(
      List<Tenure> all, List<String> awaited, Collection<SiteStatus> statuses) {
    JsonArray sites = new JsonArray();
    all.forEach(one -> sites.add(one.toJson()));
    JsonArray names = new JsonArray();
    awaited.forEach(names::add);
    JsonObject json = StoredFormat.SITES.newObject();
    json.add("sites", sites);
    json.add("awaited", names);
    JsonArray further = new JsonArray();
    statuses.forEach(status -> further.add(status.toJson()));
    json.add(SiteStatus.KEY, further);
    return SiteFiles.text(json);
  }

  private JsonObject toJson() {
    JsonObject json = new JsonObject();
    json.addProperty("name", name);
    json.addProperty("member", member);
    json.addProperty("seat", seat);
    json.addProperty("from", from);
    until.ifPresent(step -> json.addProperty("until", step));
    json.addProperty("present", present);
    json.addProperty("examples", examples);
    scores.ifPresent(
        some -> {
          json.addProperty("scored-step", some.step());
          if (Double.isFinite(some.evaluation().loss())) {
            json.addProperty("loss", some.evaluation().loss());
          }
          some.evaluation()
              .accuracy()
              .ifPresent(accuracy -> json.addProperty("accuracy", accuracy));
        });
    return json;
  }

  /** The tenures in a parsed file. */
  public static List<Tenure> all(UserJson file) {
    return file.get("sites").items().stream().map(Tenure::read).toList();
  }

  private static Tenure read(UserJson json) {
    Evaluation evaluation =
        new Evaluation(
            json.find("loss").map(UserJson::real).orElse(Double.NaN),
            json.find("accuracy").stream().mapToDouble(UserJson::real).findAny());
    return new Tenure(
        json.get("name").text(),
        json.get("member").text(),
        json.get("seat").integer(),
        (long) json.get("from").real(),
        json.find("until").stream().mapToLong(step -> (long) step.real()).findAny(),
        json.get("present").bool(),
        (long) json.get("examples").real(),
        json.find("scored-step").map(step -> new Scores((long) step.real(), evaluation)));
  }
}
