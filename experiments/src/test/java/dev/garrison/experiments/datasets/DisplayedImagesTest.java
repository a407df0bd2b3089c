package dev.garrison.experiments.datasets;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.common.primitives.Bytes;
import com.google.common.primitives.Floats;
import com.google.common.primitives.Ints;
import dev.garrison.core.Batch;
import dev.garrison.core.Seed;
import dev.garrison.experiments.BatchStream;
import dev.garrison.experiments.Dataset;
import dev.garrison.experiments.formats.TestShare;
import dev.garrison.experiments.images.FolderOptions;
import dev.garrison.experiments.images.ImageListing;
import dev.garrison.experiments.images.ImageTags;
import dev.garrison.experiments.inference.ExampleEncoder;
import dev.garrison.experiments.inference.Examples;
import dev.garrison.experiments.schema.Schema;
import dev.garrison.experiments.schema.SchemaAnnotations;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tagged images against plain ones that look the same, in training and in prediction. */
class DisplayedImagesTest {
  private static final int WIDTH = 12;
  private static final int HEIGHT = 9;
  @TempDir Path folder;

  private void write(String name, byte[] bytes) throws IOException {
    for (String part : List.of("train/", "val/")) {
      MoreFiles.createParentDirectories(folder.resolve(part + name));
      Files.write(folder.resolve(part + name), bytes);
    }
  }

  private Split load(boolean augmented, boolean displayed) {
    return new ImagenetFiles(Map.of())
        .load(
            Optional.of(folder),
            8,
            new FolderOptions(TestShare.DEFAULTS, augmented, displayed),
            ImagenetFiles.FIRST_LABEL);
  }

  private static float[] streamed(Dataset data) {
    Batch all = new Batch(data.shape(), data.size());
    try (BatchStream stream = data.stream(new FixedPlan(data.size(), 1, new Seed(1)))) {
      stream.read(0, all);
    }
    return all.inputs();
  }

  private static byte[] exif(int orientation) {
    boolean little = orientation % 2 == 0;
    return ByteBuffer.allocate(26)
        .order(little ? ByteOrder.LITTLE_ENDIAN : ByteOrder.BIG_ENDIAN)
        .put((little ? "II" : "MM").getBytes(UTF_8))
        .putShort((short) 42)
        .putInt(8)
        .putShort((short) 1)
        .putShort((short) 0x112)
        .putShort((short) 3)
        .putInt(1)
        .putShort((short) orientation)
        .array();
  }

  private static byte[] inserted(byte[] file, int at, byte[] more) {
    return Bytes.concat(Arrays.copyOf(file, at), more, Arrays.copyOfRange(file, at, file.length));
  }

  private static byte[] png(BufferedImage image, int orientation) throws IOException {
    byte[] chunk = Bytes.concat("eXIf".getBytes(UTF_8), exif(orientation));
    return inserted(
        Pictures.png(image),
        33,
        Bytes.concat(
            Ints.toByteArray(chunk.length - 4),
            chunk,
            Ints.toByteArray(Hashing.crc32().hashBytes(chunk).asInt())));
  }

  /** EXIF says where the stored first row and first column are displayed. */
  private static BufferedImage stored(BufferedImage shown, int orientation) {
    boolean sideways = orientation > 4;
    BufferedImage stored =
        new BufferedImage(
            sideways ? HEIGHT : WIDTH, sideways ? WIDTH : HEIGHT, BufferedImage.TYPE_INT_RGB);
    for (int y = 0; y < HEIGHT; y++) {
      for (int x = 0; x < WIDTH; x++) {
        int fromRight = WIDTH - 1 - x;
        int fromBottom = HEIGHT - 1 - y;
        int[] rows = {y, y, fromBottom, fromBottom, x, fromRight, fromRight, x};
        int[] columns = {x, fromRight, fromRight, x, y, y, fromBottom, fromBottom};
        stored.setRGB(columns[orientation - 1], rows[orientation - 1], shown.getRGB(x, y));
      }
    }
    return stored;
  }

  @Test
  @Tag("gate")
  void orientationsAndTransparencyGiveTheDisplayedImage() throws IOException {
    BufferedImage shown = Pictures.picture(WIDTH, HEIGHT, 1);
    shown.setRGB(4, 4, 0xffffff);
    shown.setRGB(5, 4, 0x7f7f7f);
    for (int orientation = 1; orientation <= 8; orientation++) {
      write("a/" + orientation + ".png", png(stored(shown, orientation), orientation));
    }
    BufferedImage clear = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_ARGB);
    clear.setRGB(0, 0, WIDTH, HEIGHT, shown.getRGB(0, 0, WIDTH, HEIGHT, null, 0, WIDTH), 0, WIDTH);
    clear.setRGB(4, 4, 0);
    clear.setRGB(5, 4, 0x80000000);
    write("b/clear.png", Pictures.png(clear));
    float[] asStored = streamed(load(false, false).train());
    float[] expected =
        Floats.concat(
            Collections.nCopies(9, Arrays.copyOf(asStored, 8 * 8 * 3)).toArray(float[][]::new));
    Dataset train = load(false, true).train();

    assertArrayEquals(expected, streamed(train));
    assertFalse(Arrays.equals(expected, asStored));
    assertFalse(Arrays.equals(expected, streamed(load(true, true).train())));
    assertArrayEquals(
        expected, predicted(train), 1e-4f, "prediction resizes with other operations");
    assertArrayEquals(asStored, predicted(load(false, false).train()), 1e-4f);
  }

  private float[] predicted(Dataset data) throws IOException {
    Path schema =
        Files.writeString(folder.resolve("schema.json"), data.annotations().toJson(data.schema()));
    float[] inputs = new float[data.size() * data.shape().features()];
    try (ExampleEncoder encoder =
            new ExampleEncoder(Schema.read(schema), SchemaAnnotations.read(schema));
        Examples examples = encoder.open(folder.resolve("train"), "", Optional.empty())) {
      examples.read(inputs, data.size());
    }
    return inputs;
  }

  @Test
  void damagedTagsStayWithinTheirRange() throws IOException {
    BufferedImage image = Pictures.picture(4, 4, 1);
    byte[] jpeg =
        inserted(
            Pictures.jpeg(image),
            20,
            Bytes.concat(HexFormat.of().parseHex("ffe10022457869660000"), exif(6)));
    Path file = folder.resolve("image");
    Random random = new Random(1);
    for (byte[] sound : List.of(jpeg, png(image, 6))) {
      assertEquals(new ImageTags(6, false), ImageTags.read(Files.write(file, sound)));
      for (int trial = 0; trial < 200; trial++) {
        byte[] damaged = Arrays.copyOf(sound, 1 + random.nextInt(100));
        damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
        int orientation = ImageTags.read(Files.write(file, damaged)).orientation();
        assertTrue(orientation >= 1 && orientation <= 8);
      }
    }
  }

  @Test
  void subfoldersAreReadOnceAndOtherFilesAreCounted() throws IOException {
    for (String name : List.of("a/0.jpg", "a/1.jfif", "a/2.webp", "a/day2/3.jpg", "b/0.jpg")) {
      write(name, new byte[0]);
    }
    Files.createSymbolicLink(folder.resolve("train/a/day2/up"), folder.resolve("train/a"));
    assertEquals(4, load(true, true).train().size());
    assertEquals(2, load(true, false).train().size());
    assertEquals(List.of("2.webp"), ImageListing.of(folder.resolve("train/a"), true).skipped());
  }
}
