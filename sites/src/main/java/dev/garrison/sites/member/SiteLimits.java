package dev.garrison.sites.member;

import com.google.common.base.Ascii;
import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import dev.garrison.cluster.tls.PrivateFolder;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.text.UserJson;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The limits that a member has set. Its home remembers them. Immutable. */
public final class SiteLimits {
  /** Sets and lifts nothing. */
  public static final SiteLimits NONE = new SiteLimits(Map.of());

  private static final String FILE = "limits.json";

  /** A limit. The value 0 lifts it, and a switch that is on has the value 1. */
  public enum Limit {
    /** The fewest examples behind one gradient. */
    MIN_BATCH,
    /** The fewest examples with which the site takes part. */
    MIN_ROWS,
    /** The most updates that the home sends, over all runs. */
    MAX_STEPS,
    /** Each task waits for the member. */
    APPROVE,
    /** The site sends no updates. */
    EVALUATE_ONLY,
    /** The most that one run spends of the privacy budget, in percent. */
    BUDGET_PER_RUN,
    /** The milliseconds that each private gradient takes. The file has seconds. */
    ANSWER_TIME;

    /** The largest value. */
    public int most() {
      return switch (this) {
        case BUDGET_PER_RUN -> 100;
        case ANSWER_TIME -> 3_600_000;
        default -> Integer.MAX_VALUE;
      };
    }

    /** The name of its option, and its key in the file. */
    public String option() {
      return Ascii.toLowerCase(name()).replace('_', '-');
    }

    /** Whether it is only on or off. */
    public boolean isSwitch() {
      return this == APPROVE || this == EVALUATE_ONLY;
    }
  }

  private final ImmutableMap<Limit, Integer> values;

  private SiteLimits(Map<Limit, Integer> values) {
    this.values = Maps.immutableEnumMap(values);
  }

  /** These limits with one of them set or lifted. */
  public SiteLimits with(Limit limit, int value) {
    Preconditions.checkArgument(value >= 0, "%s: expected at least 0, got %s", limit, value);
    return with(new SiteLimits(Map.of(limit, value)));
  }

  SiteLimits with(SiteLimits changes) {
    Map<Limit, Integer> all = new HashMap<>(values);
    all.putAll(changes.values);
    return new SiteLimits(all);
  }

  int get(Limit limit) {
    return values.getOrDefault(limit, 0);
  }

  boolean has(Limit limit) {
    return get(limit) > 0;
  }

  Map<Limit, Integer> inForce() {
    return Maps.filterKeys(values, this::has);
  }

  /** An unknown key is refused, since ignoring it would lift a limit. */
  static SiteLimits read(PrivateFolder home) throws IOException {
    Optional<String> text =
        ForeignFiles.in(home.path()).contains(FILE) ? Optional.empty() : home.readText(FILE);
    if (text.isEmpty()) {
      return NONE;
    }
    Path file = home.path().resolve(FILE);
    UserJson json = UserJson.parse(file.toString(), text.get());
    StoredFormat.HOME_RECORDS.check(file, json.get(StoredFormat.KEY).word());
    json.allowOnly(
        Stream.concat(Stream.of(StoredFormat.KEY), Stream.of(Limit.values()).map(Limit::option))
            .toArray(String[]::new));
    Map<Limit, Integer> values = new HashMap<>();
    for (Limit limit : Limit.values()) {
      json.find(limit.option()).ifPresent(value -> values.put(limit, parse(limit, value)));
    }
    return new SiteLimits(values);
  }

  private static int parse(Limit limit, UserJson value) {
    if (limit.isSwitch()) {
      return value.bool() ? 1 : 0;
    } else if (limit == Limit.ANSWER_TIME) {
      long millis = Math.round(1000 * value.real());
      if (millis < 0 || millis > limit.most()) {
        throw value.expected("0 to 3600 seconds");
      }
      return (int) millis;
    } else if (value.integer() < 0) {
      throw value.expected("0 or more");
    }
    return value.integer();
  }

  void write(PrivateFolder home) throws IOException {
    JsonObject json = StoredFormat.HOME_RECORDS.newObject();
    inForce()
        .forEach((limit, value) ->
            json.add(
                limit.option(),
                limit.isSwitch() ? new JsonPrimitive(true) : new JsonPrimitive(number(limit))));
    home.writeText(FILE, Json.INDENTED.text(json) + "\n");
  }

  private BigDecimal number(Limit limit) {
    return BigDecimal.valueOf(get(limit))
        .divide(BigDecimal.valueOf(limit == Limit.ANSWER_TIME ? 1000 : 1));
  }

  /** The options that set these limits, or {@code none}. */
  @Override
  public String toString() {
    return inForce().isEmpty()
        ? "none"
        : inForce().keySet().stream()
            .map(limit -> "--" + limit.option() + (limit.isSwitch() ? "" : " " + number(limit)))
            .collect(Collectors.joining(" "));
  }
}
