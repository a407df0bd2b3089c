package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.runner.Main;
import dev.garrison.runner.pages.HeartTables;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Takes 500 steps of four real sites, since the defence's bias builds up slowly. */
@Tag("long")
@Tag("extras")
class FineTunedHospitalTest extends SiteCommands {
  @Test
  @Timeout(600)
  void fineTuningRepairsWhatTheDefenceCostsSwitzerland() throws Exception {
    HeartTables.write(dir);
    List<Future<Integer>> sites = new ArrayList<>();
    for (String name : HeartTables.HOSPITALS) {
      assertEquals(
          0,
          site(
              "invite %s --federation @heart --address 127.0.0.1:%d --out @%1$s.invite"
                  .formatted(name, port)));
      sites.add(join(name, TABLE + ",test-file:@%1$s-test.csv"));
    }
    String run =
        "--sites @heart --schema @schema.json --nb-workers 4 --min-sites 4 --f 1 --model logistic --lr 0.1 --pre-aggregators nnm --aggregator trimmed-mean --until-step 500 --no-progress --max-wait 2m --checkpoint-dir @real --listen 127.0.0.1:";
    assertEquals(0, Main.run(stop, words(run + port)), printed::err);
    assertComplete(sites);
    printed.reset();
    assertEquals(0, site("report --home @switzerland-home"), printed::err);
    assertEquals(92.7, accuracy("constant answer"), printed::out);
    assertTrue(accuracy("joint") < 60 && accuracy("joint, fine-tuned") >= 80, printed::out);
  }

  private double accuracy(String model) {
    Matcher row = Pattern.compile("(?m)^" + model + " +([\\d.]+)%").matcher(printed.out());
    assertTrue(row.find(), printed::out);
    return Double.parseDouble(row.group(1));
  }
}
