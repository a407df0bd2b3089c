package dev.garrison.cluster.wire;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.io.Resources;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import com.google.protobuf.TextFormat;
import dev.garrison.cluster.wire.proto.ToNode;
import dev.garrison.cluster.wire.proto.ToServer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The frames that python/tests/test_session.py replays mean the same here. */
class RecordedSiteFramesTest {
  static Stream<Arguments> frames() throws IOException {
    return Resources.readLines(Resources.getResource("site-frames.txt"), UTF_8).stream()
        .filter(line -> !line.startsWith("#"))
        .map(line -> Arguments.of((Object[]) line.split(" ", 3)));
  }

  @ParameterizedTest
  @MethodSource("frames")
  void readsAndWritesTheSameBytes(String sender, String hex, String meaning) throws IOException {
    byte[] bytes = HexFormat.of().parseHex(hex);
    if (sender.equals("server")) {
      check(ToNode.parser(), ToNode.class, bytes, meaning);
    } else {
      check(ToServer.parser(), ToServer.class, bytes, meaning);
    }
  }

  private static <M extends Message> void check(
      Parser<M> parser, Class<M> type, byte[] bytes, String meaning) throws IOException {
    FrameMarshaller<M> marshaller = new FrameMarshaller<>(parser);
    Frame<M> frame = marshaller.parse(new ByteArrayInputStream(bytes));
    if (meaning.startsWith("channel")) {
      IncomingPiece<?> piece = assertInstanceOf(IncomingPiece.class, frame);
      PieceHeader header = piece.header();
      float[] values = new float[header.count()];
      piece.readInto(values, 0);
      assertEquals(
          meaning,
          "channel %d step %d from %d %s"
              .formatted(
                  header.channel(), header.step(), header.offset(), Arrays.toString(values)));
      assertArrayEquals(Arrays.copyOf(bytes, PieceHeader.SIZE), header.toBytes());
    } else {
      Frame<M> expected = new Frame.Control<>(TextFormat.parse(meaning, type));
      assertEquals(expected, frame);
      assertArrayEquals(bytes, marshaller.stream(expected).readAllBytes());
    }
  }
}
