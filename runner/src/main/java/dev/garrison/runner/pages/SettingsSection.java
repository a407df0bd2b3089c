package dev.garrison.runner.pages;

import com.google.common.base.Joiner;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import dev.garrison.experiments.DataFingerprint;
import dev.garrison.runner.provenance.Changes;
import dev.garrison.runner.stored.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The settings on a run's page, without those that are unset or off. */
final class SettingsSection {
  private static final Set<String> OFF_UNLESS_POSITIVE =
      Set.of(
          "worker-momentum", "l1-regularize", "l2-regularize", "staleness-power", "exclude-after");

  private SettingsSection() {}

  static void add(Html page, Identity identity) {
    List<List<Html.Part>> rows = new ArrayList<>();
    JsonObject all = identity.json();
    for (String name : all.keySet()) {
      JsonElement value = all.get(name);
      if (applies(name, value)) {
        String text =
            name.equals("data")
                ? data(identity.data().orElseThrow())
                : Changes.text(withoutUnset(value));
        rows.add(List.of(Html.text(name), Html.code(text)));
      }
    }
    page.table("Settings", List.of("name", "value"), rows);
  }

  private static boolean applies(String name, JsonElement value) {
    return OFF_UNLESS_POSITIVE.contains(name)
        ? value.getAsDouble() > 0
        : !Set.of("[]", "false", "null").contains(value.toString());
  }

  private static JsonElement withoutUnset(JsonElement value) {
    if (value instanceof JsonArray plugins) {
      plugins.forEach(SettingsSection::withoutUnset);
    } else if (value instanceof JsonObject plugin
        && plugin.get("args") instanceof JsonObject args) {
      args.asMap().values().removeIf(argument -> Changes.text(argument).matches("unset|"));
    }
    return value;
  }

  private static String data(DataFingerprint data) {
    // The server of a federation has none
    String counts =
        data.train().examples() == 0
            ? "the sites'"
            : "%d training and %d test".formatted(data.train().examples(), data.test().examples());
    return "%s examples of %s values, %s"
        .formatted(
            counts,
            Joiner.on('×').join(data.train().input()),
            data.train().classes() > 0 ? data.train().classes() + " classes" : "regression");
  }
}
