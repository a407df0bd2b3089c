package dev.garrison.cluster.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Floats;
import dev.garrison.aggregators.SignRow;
import java.util.HexFormat;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** The Python package's tests read the same file. */
class SharedVectorsTest {
  private static final ImmutableMap<String, Codec> CODECS =
      ImmutableMap.of(
          "float32", new Float32(),
          "bfloat16", new Bfloat16(),
          "sign", new Sign(SignRow.Zeros.POSITIVE),
          "sign,zero:silent", new Sign(SignRow.Zeros.SILENT));

  @ParameterizedTest
  @CsvFileSource(resources = "/codecs.txt", delimiter = '|')
  void givesTheListedBytesAndValues(String name, String values, String hex, String decoded) {
    Codec codec = CODECS.get(name);
    int d = floats(values).length;
    Payload sent = codec.payload(d);
    codec.code(floats(values), sent);
    byte[] bytes = new byte[codec.bytes(d)];
    codec.encode(sent, 0, d, bytes, 0);
    assertEquals(hex, HexFormat.of().formatHex(bytes));
    Payload received = codec.payload(d);
    codec.decode(bytes, 0, received, 0, d);
    assertArrayEquals(floats(decoded), received.toFloats());
  }

  private static float[] floats(String text) {
    return Floats.toArray(Splitter.on(' ').splitToStream(text).map(Float::valueOf).toList());
  }
}
