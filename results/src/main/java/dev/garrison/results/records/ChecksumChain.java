package dev.garrison.results.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.garrison.experiments.Parameters;
import java.util.zip.CRC32C;

/**
 * The column {@code checksum} of {@code metrics.csv}: 64 bits made of the last checksum and the
 * CRC-32C of the parameters. It shows where two runs part. It is no signature: somebody who wants
 * to can find other parameters with the same CRC. One thread.
 */
public final class ChecksumChain {
  private final byte[] bytes = new byte[1 << 15];
  private String last = "";

  /** Goes on behind a step with this checksum. */
  public void resume(String checksum) {
    last = checksum;
  }

  /** The checksum of the next step, which led to these parameters. */
  public String next(Parameters parameters) {
    CRC32C sum = new CRC32C();
    long end = (long) Float.BYTES * parameters.dimension();
    for (long at = 0; at < end; at += bytes.length) {
      int count = (int) Math.min(bytes.length, end - at);
      parameters.readBytes(at, bytes, 0, count);
      sum.update(bytes, 0, count);
    }
    last =
        Hashing.farmHashFingerprint64().hashString(last + " " + sum.getValue(), UTF_8).toString();
    return last;
  }
}
