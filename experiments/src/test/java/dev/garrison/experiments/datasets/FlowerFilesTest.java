package dev.garrison.experiments.datasets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.hash.Hashing;
import com.sun.net.httpserver.HttpServer;
import dev.garrison.core.UserException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FlowerFilesTest {
  /** Nothing listens there. */
  private static final URI NOWHERE = URI.create("http://127.0.0.1:1/flower_photos.tgz");

  @TempDir Path folder;

  private FlowerFiles files(Map<String, String> environment) {
    return new FlowerFiles(environment, folder.resolve("cache"), NOWHERE, "");
  }

  /** Two kinds of flowers, 21 photos: two of them are for tests. */
  private static byte[] archive() throws IOException {
    ImmutableMap.Builder<String, byte[]> photos = ImmutableMap.builder();
    photos.put("flower_photos/LICENSE.txt", new byte[5]);
    for (int i = 0; i < 21; i++) {
      photos.put("flower_photos/%s/%d.jpg".formatted(i < 11 ? "roses" : "daisy", i), new byte[i]);
    }
    return Tar.gz(photos.build());
  }

  private static void check(Split split) {
    assertEquals(19, split.train().size());
    assertEquals(2, split.test().size());
    assertEquals(List.of("daisy", "roses"), split.train().fingerprint().classNames());
    assertEquals(
        List.of(10, 11),
        List.of(
            split.train().fingerprint().classSizes().get(0)
                + split.test().fingerprint().classSizes().get(0),
            split.train().fingerprint().classSizes().get(1)
                + split.test().fingerprint().classSizes().get(1)));
  }

  @Test
  void anArchiveIsUnpackedOnce() throws IOException {
    Path own = Files.createDirectories(folder.resolve("own"));
    Path archive = Files.write(own.resolve("flower_photos.tgz"), archive());
    Split first = files(Map.of()).load(Optional.of(own), 48);
    check(first);
    assertEquals(Optional.of(own.resolve("flower_photos")), first.place());
    Files.delete(archive);
    Split again = files(Map.of()).load(Optional.of(own), 48);
    assertEquals(first.test().fingerprint(), again.test().fingerprint());
    check(files(Map.of()).load(Optional.of(own.resolve("flower_photos")), 48));
  }

  @Test
  void theSlowerOfTwoNodesTakesTheOthersPhotosWhichHaveTheUsualPermissions() throws IOException {
    Path own = Files.createDirectories(folder.resolve("own"));
    Files.write(own.resolve("flower_photos.tgz"), archive());
    Path photos = FlowerFiles.unpacked(own);
    assertEquals(photos, FlowerFiles.unpacked(own));
    assertEquals(2, own.toFile().list().length);
    assertEquals(Files.getPosixFilePermissions(own), Files.getPosixFilePermissions(photos));
  }

  @Test
  void theArchiveIsDownloaded() throws IOException {
    byte[] archive = archive();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, archive.length);
          exchange.getResponseBody().write(archive);
          exchange.close();
        });
    server.start();
    try {
      URI source = URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/f.tgz");
      String sha256 = Hashing.sha256().hashBytes(archive).toString();
      check(new FlowerFiles(Map.of(), folder, source, sha256).load(Optional.empty(), 48));
      UserException e =
          assertThrows(
              UserException.class,
              () ->
                  new FlowerFiles(Map.of(), folder.resolve("other"), source, "0".repeat(64))
                      .load(Optional.empty(), 48));
      assertTrue(e.getMessage().contains("expected SHA-256 000"), e.getMessage());
    } finally {
      server.stop(0);
    }
  }

  @Test
  void slimsFilesAreReadToo() throws IOException {
    Path flowers = Files.createDirectories(folder.resolve("flowers"));
    byte[] records =
        Pictures.records(
            List.of(Pictures.example(new byte[0], 0), Pictures.example(new byte[0], 1)));
    Files.write(flowers.resolve("flowers_train_00000-of-00001.tfrecord"), records);
    Files.write(flowers.resolve("flowers_validation_00000-of-00001.tfrecord"), records);
    Split split = files(Map.of("GARRISON_DATA_DIR", folder.toString())).load(Optional.empty(), 48);
    assertEquals(2, split.test().size());
  }

  @Test
  void saysWhatToDoWithoutPhotos() {
    assertEquals(
        "flowers: "
            + folder
            + ": needs the folder flower_photos with CLASS/*.jpg, the archive flower_photos.tgz, or"
            + " TFRecord files flowers_train* and flowers_validation*; is empty",
        assertThrows(UserException.class, () -> files(Map.of()).load(Optional.of(folder), 48))
            .getMessage());
    String message =
        assertThrows(UserException.class, () -> files(Map.of()).load(Optional.empty(), 48))
            .getMessage();
    assertTrue(message.startsWith("flowers: cannot download " + NOWHERE + ": "), message);
    assertTrue(
        message.endsWith(
            "; put flower_photos.tgz into "
                + folder.resolve("cache").resolve("flowers")
                + ", or name its folder with data-dir:PATH"),
        message);
  }
}
