package dev.garrison.cluster.listen;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ticker;
import io.grpc.netty.shaded.io.netty.buffer.ByteBuf;
import io.grpc.netty.shaded.io.netty.buffer.Unpooled;
import io.grpc.netty.shaded.io.netty.channel.ChannelHandlerContext;
import io.grpc.netty.shaded.io.netty.channel.embedded.EmbeddedChannel;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2CodecUtil;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2ConnectionHandlerBuilder;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2Exception;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameAdapter;
import io.grpc.netty.shaded.io.netty.handler.codec.http2.Http2FrameTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** When a connection accepts large HTTP/2 frames, and what a hostile sender gains by them. */
class LargeFramesTest {
  private static final int USUAL_BYTES = 1 << 14;
  private static final int LARGE_BYTES = 1 << 18;
  private static final int IGNORED_TYPE = 99;
  private static final int ACK = 1;

  private final List<ByteBuf> kept = new ArrayList<>();
  private long nanos;
  private Http2ConnectionHandler http;
  private EmbeddedChannel channel;

  @BeforeEach
  void connect() {
    Ticker clock =
        new Ticker() {
          @Override
          public long read() {
            return nanos;
          }
        };
    Http2FrameAdapter keeper =
        new Http2FrameAdapter() {
          @Override
          public int onDataRead(
              ChannelHandlerContext context, int stream, ByteBuf data, int padding, boolean last) {
            kept.add(data.retain());
            return 0;
          }
        };
    http = new Http2ConnectionHandlerBuilder().frameListener(keeper).build();
    channel = new EmbeddedChannel(new FastLink(clock), http);
    channel.writeInbound(
        Http2CodecUtil.connectionPrefaceBuf(),
        frame(Http2FrameTypes.SETTINGS, 0, 0, 0),
        frame(Http2FrameTypes.SETTINGS, ACK, 0, 0));
  }

  @AfterEach
  void close() {
    kept.forEach(ByteBuf::release);
    channel.finishAndReleaseAll();
  }

  @Test
  void aSlowLinkKeepsSmallFrames() {
    receive(200, 20);
    assertTrue(channel.isOpen());
    channel.writeInbound(frame(IGNORED_TYPE, 0, 0, USUAL_BYTES + 1));
    assertFalse(channel.isOpen());
  }

  @Test
  void aFastLinkTakesLargeFramesUpToALimit() {
    becomeFast();
    channel.writeInbound(frame(IGNORED_TYPE, 0, 0, LARGE_BYTES));
    assertTrue(channel.isOpen());
    channel.writeInbound(frame(IGNORED_TYPE, 0, 0, LARGE_BYTES + 1));
    assertFalse(channel.isOpen());
  }

  @Test
  void oneByteDoesNotPinALargeBuffer() throws Http2Exception {
    becomeFast();
    http.connection().remote().createStream(3, false);
    ByteBuf read =
        Unpooled.copiedBuffer(
            frame(Http2FrameTypes.DATA, 0, 3, 1), frame(IGNORED_TYPE, 0, 0, LARGE_BYTES));
    channel.writeInbound(read);
    assertEquals(List.of(Unpooled.wrappedBuffer(new byte[1])), kept);
    assertEquals(0, read.refCnt());
  }

  @Test
  void aFastDownloadDoesNotQueuePingsBehindASlowUpload() {
    int usual = channel.config().getWriteBufferHighWaterMark();
    becomeFast();
    assertEquals(usual, channel.config().getWriteBufferHighWaterMark());
    ByteBuf settings = frame(Http2FrameTypes.SETTINGS, 0, 0, Http2CodecUtil.SETTING_ENTRY_LENGTH);
    settings.writerIndex(Http2CodecUtil.FRAME_HEADER_LENGTH);
    channel.writeInbound(
        settings.writeChar(Http2CodecUtil.SETTINGS_MAX_FRAME_SIZE).writeInt(LARGE_BYTES));
    assertTrue(channel.config().getWriteBufferHighWaterMark() > LARGE_BYTES);
  }

  private void becomeFast() {
    receive(64, 10);
    channel.writeInbound(frame(Http2FrameTypes.SETTINGS, ACK, 0, 0));
  }

  private void receive(int frames, int millisEach) {
    for (int k = 0; k < frames; k++) {
      nanos += TimeUnit.MILLISECONDS.toNanos(millisEach);
      channel.writeInbound(frame(IGNORED_TYPE, 0, 0, USUAL_BYTES));
    }
  }

  private static ByteBuf frame(int type, int flags, int stream, int length) {
    return Unpooled.buffer()
        .writeMedium(length)
        .writeByte(type)
        .writeByte(flags)
        .writeInt(stream)
        .writeZero(length);
  }
}
