package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.garrison.testing.Engines;
import dev.garrison.testing.FreePorts;
import dev.garrison.testing.Outcome;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The native libraries for arm64, under qemu, where a JVM is many times as slow. */
@Tag("process")
@Tag("extras")
@Tag("long")
@Timeout(1200)
class Arm64IT {
  /** The processors round differently, and the result line has four decimals. */
  private static final double ROUNDING = 1e-3;

  private static final String LOSS = "loss";

  private Desk desk;
  private String emulated;

  @BeforeEach
  void install(@TempDir Path folder) throws Exception {
    Path arm64 = Engines.installed("arm64");
    desk = new Desk(folder);
    desk.run(
        0,
        """
        set -e
        mkdir -p arm64/lib
        cp -r "$GARRISON_HOME/bin" arm64
        ln -s "$GARRISON_HOME"/runner/target/garrison/lib/*.jar arm64/lib
        rm arm64/lib/tensorflow-core-native-*-linux-*.jar
        ln -s '%s'/lib/*.jar arm64/lib
        """
            .formatted(arm64));
    emulated =
        "JAVA_HOME='%s/jdk' GARRISON_JAVA_OPTS=-XX:TieredStopAtLevel=1 arm64/bin/garrison"
            .formatted(arm64);
  }

  @Test
  void aConvolutionalNetLearnsAsOnThisProcessor() throws Exception {
    String train =
        " train --dataset digits --model cnn,conv1:2,conv2:4,dense1:16 --aggregator median"
            + " --nb-workers 3 --f 1 --lr 0.1 --checkpoint-dir - --max-step ";
    double first = desk.run(0, "garrison" + train + 1).result(LOSS);
    double expected = desk.run(0, "garrison" + train + 8).result(LOSS);
    assertTrue(first - expected > 10 * ROUNDING, first + " to " + expected);
    assertEquals(expected, desk.run(0, emulated + train + 8).result(LOSS), ROUNDING);
  }

  @Test
  void aServerCompletesARoundOverTlsAsOnThisProcessor() throws Exception {
    Outcome expected = round("garrison", "native");
    assertEquals(expected.result(LOSS), round(emulated, "emulated").result(LOSS), ROUNDING);
  }

  private Outcome round(String server, String name) throws Exception {
    return desk.run(
        0,
        """
        set -e
        name=%s address=127.0.0.1:%d
        table=$GARRISON_HOME/examples/tables/members.csv
        garrison data "csv,file:$table,label:renewed,missing:mean" --write-schema $name.json
        garrison site invite $name --federation $name --address $address
        garrison site join $name.invite --home $name-home --max-wait 15m \\
          --data "csv,file:$table,test-file:$table" >&2 &
        trap 'kill $! 2>/dev/null || true; wait' EXIT
        %s train --sites $name --listen $address --schema $name.json --model logistic \\
          --aggregator average --nb-workers 1 --lr 1 --max-step 1 --checkpoint-dir -
        """
            .formatted(name, FreePorts.take(1)[0], server));
  }
}
