package dev.garrison.compare.redteam;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dev.garrison.attacks.ImageTrigger;
import dev.garrison.compare.triggers.TriggerSpace;
import dev.garrison.core.PluginSpec;
import dev.garrison.core.files.UncheckedIo;
import dev.garrison.runner.pages.Html;
import java.awt.image.BufferedImage;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.imageio.ImageIO;

/** Shows the triggers that a red team has chosen. */
final class TriggerReport {
  private static final int PICTURE_WIDTH = 112;
  private static final float GREY = 0.5f;

  private TriggerReport() {}

  /** The runs with a chosen trigger, the most successful first. */
  private static List<Trial> trials(Findings findings) {
    return findings.trials().stream()
        .filter(trial -> !trial.detail().chosen().isEmpty())
        .sorted(Comparator.comparingDouble(trial -> -trial.detail().success()))
        .toList();
  }

  /** Adds a table of them to the page, if there are any. */
  static void addTo(Html page, Findings findings, boolean canDraw) {
    Optional<List<Integer>> image =
        findings
            .targets()
            .chosen()
            .space()
            .filter(space -> canDraw && space.hasImages())
            .map(TriggerSpace::dimensions);
    List<String> columns =
        Lists.newArrayList("attack", "seed", "success", "on the clean model", "arguments");
    image.ifPresent(dimensions -> columns.add("on a grey image"));
    List<List<Html.Part>> rows = new ArrayList<>();
    for (Trial trial : trials(findings)) {
      Detail detail = trial.detail();
      List<Html.Part> row =
          Lists.newArrayList(
              Html.text(trial.key().attack()),
              Html.text(trial.key().seed()),
              Html.text(rate(detail.success())),
              Html.text(rate(detail.baseline())),
              Html.code(detail.chosen()));
      image.ifPresent(
          dimensions -> row.add(picture(PluginSpec.parse(detail.chosen()), dimensions)));
      rows.add(row);
    }
    if (!rows.isEmpty()) {
      page.table("Chosen triggers", columns, rows);
    }
  }

  private static String rate(double share) {
    return Double.isNaN(share) ? "–" : AttackTable.decimals(share);
  }

  /** On grey, so that the report reveals no example. */
  private static Html.Part picture(PluginSpec attack, List<Integer> dimensions) {
    ImageTrigger trigger =
        new PluginSpec(
                attack.name(),
                ImmutableMap.copyOf(
                    Maps.filterKeys(
                        attack.args(), key -> !Set.of("persist", "target").contains(key))))
            .bind(ImageTrigger.class);
    int height = dimensions.get(0);
    int width = dimensions.get(1);
    float[] white =
        dimensions.size() > 2 && dimensions.get(2) == 3 ? new float[] {1, 1, 1} : new float[] {1};
    Map<Integer, Float> values = trigger.pixels(height, width, new float[white.length], white);
    BufferedImage picture = new BufferedImage(width, height, BufferedImage.TYPE_INT_RGB);
    for (int pixel = 0; pixel < height * width; pixel++) {
      for (int band = 0; band < 3; band++) {
        float value = values.getOrDefault(pixel * white.length + band % white.length, GREY);
        picture
            .getRaster()
            .setSample(
                pixel % width,
                pixel / width,
                band,
                255 * (GREY + trigger.blend().orElse(1) * (value - GREY)));
      }
    }
    ByteArrayOutputStream png = new ByteArrayOutputStream();
    UncheckedIo.run(() -> ImageIO.write(picture, "png", png));
    return new Html.Part(
        "<img alt=\"the trigger\" style=\"width:%spx;max-width:none;image-rendering:pixelated\" src=\"data:image/png;base64,%s\">"
            .formatted(
                Math.max(width, PICTURE_WIDTH),
                Base64.getEncoder().encodeToString(png.toByteArray())));
  }
}
