package dev.garrison.results.records;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import dev.garrison.aggregators.space.RowSpace;
import dev.garrison.experiments.Parameters;
import java.util.zip.CRC32C;

/**
 * The column {@code checksum} of {@code metrics.csv}: 64 bits made of the last checksum and the
 * CRC-32C of the parameters. It shows where two runs part. It is no signature: somebody who wants
 * to can find other parameters with the same CRC. A run whose rows stay on a device takes their
 * {@link DigitSums} instead. One thread.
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
    return link(crc(parameters));
  }

  /** The same for a run whose rows lie in a space. */
  public String next(Parameters parameters, RowSpace space) {
    return space.isHeap() ? next(parameters) : link(DigitSums.of(parameters.row(space)));
  }

  /** Returns whether these parameters give a checksum at the next step, in either kind of space. */
  public boolean leadsTo(String checksum, Parameters parameters) {
    return checksum.equals(following(crc(parameters)))
        || checksum.equals(following(DigitSums.of(parameters.row(RowSpace.heap()))));
  }

  private String link(String digest) {
    last = following(digest);
    return last;
  }

  private String following(String digest) {
    return Hashing.farmHashFingerprint64().hashString(last + " " + digest, UTF_8).toString();
  }

  private String crc(Parameters parameters) {
    CRC32C sum = new CRC32C();
    long end = (long) Float.BYTES * parameters.dimension();
    for (long at = 0; at < end; at += bytes.length) {
      int count = (int) Math.min(bytes.length, end - at);
      parameters.readBytes(at, bytes, 0, count);
      sum.update(bytes, 0, count);
    }
    return Long.toString(sum.getValue());
  }
}
