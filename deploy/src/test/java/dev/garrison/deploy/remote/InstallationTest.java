package dev.garrison.deploy.remote;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How a host finds a JVM and gets the distribution. */
class InstallationTest extends ScriptedHosts {
  @Test
  void theDistributionIsSentOncePerHost() throws Exception {
    Node[] nodes = {node(FIRST, "a"), node(SECOND, "a")};
    assertEquals(2, start(nodes).size());
    assertEquals(1, count("sending the distribution"));
    close();
    int before = lines.all().size();
    assertEquals(2, start(nodes).size());
    assertEquals(1, count("sending the distribution"));
    assertEquals(
        List.of("workers:0 on a:7000: connecting", "workers:0 on a:7000: starting"),
        lines.all().stream()
            .skip(before)
            .filter(line -> line.startsWith("workers:0"))
            .limit(2)
            .toList());
  }

  @Test
  void anotherDistributionIsAnotherFolder() throws Exception {
    assertEquals(1, start(node(FIRST, "a")).size());
    close();
    Files.write(folder.resolve("a.jar"), new byte[1001]);
    assertEquals(1, start(node(FIRST, "a")).size());
    assertEquals(2, count("sending the distribution"));
    try (Stream<Path> installed = Files.list(base)) {
      assertEquals(2, installed.count());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"intact", "damaged", "writable"})
  @Tag("gate")
  void aChangedPluginTravelsWithoutTheJarsThatTheHostCanTrust(String state) throws Exception {
    Files.write(folder.resolve("a.jar"), new byte[3 << 20]);
    plugins = List.of(Files.writeString(folder.resolve("mine.jar"), "first"));
    assertEquals(1, start(node(FIRST, "a")).size());
    close();
    Path earlier = base.resolve(distribution.get().id()).resolve("lib/a.jar");
    if (state.equals("damaged")) {
      Files.write(earlier, new byte[1]);
    } else if (state.equals("writable")) {
      Files.setPosixFilePermissions(earlier, PosixFilePermissions.fromString("rw-rw-rw-"));
    }
    Files.writeString(plugins.get(0), "second");
    assertEquals(1, start(node(FIRST, "a")).size());
    Path installed = base.resolve(distribution.get().id());
    assertEquals("second", Files.readString(installed.resolve("plugins/0.jar")));
    boolean reused = state.equals("intact");
    assertEquals(reused, Files.isSameFile(earlier, installed.resolve("lib/a.jar")));
    assertEquals(reused ? 1 : 2, count("sending the distribution, 3 MiB"));
  }

  @Test
  void aHostWithoutAFittingJvmSaysWhichItHas() throws Exception {
    java = script("old/bin/java", "#!/bin/sh\necho 'openjdk version \"11.0.2\" 2019' >&2\n");
    assertFailed(
        "--java " + java + ": version 11 at " + java + "; Garrison needs Java 25 or newer");
    java = folder.resolve("nowhere");
    assertFailed("--java " + java + ": no program bin/java there; Garrison needs Java 25 or newer");
    java = folder.resolve("nowhere/bin/java");
    assertFailed("--java " + java + ": no such program; Garrison needs Java 25 or newer");
  }

  @Test
  void aFolderOfAJdkWillDo() throws Exception {
    java = folder.resolve("jdk");
    assertEquals(1, start(node(FIRST, "a")).size());
  }

  @Test
  void anInstallFolderThatCannotBeSaysSo() throws Exception {
    base = Files.createFile(folder.resolve("file"));
    assertFailed("--install-dir " + base + ": cannot be written");
  }

  @Test
  void anInstallFolderThatOthersCanWriteToIsRefused() throws Exception {
    Files.createDirectory(base);
    for (String permissions : List.of("rwxrwx---", "rwx----w-")) {
      Files.setPosixFilePermissions(base, PosixFilePermissions.fromString(permissions));
      assertFailed(notOwn(base, permissions, uid()));
    }
    Files.setPosixFilePermissions(base, PosixFilePermissions.fromString("rwxr-x---"));
    assertEquals(1, start(node(FIRST, "a")).size());
    close();
    Path dir = base.resolve(distribution.get().id());
    Files.setPosixFilePermissions(dir, PosixFilePermissions.fromString("rwx-wx---"));
    assertFailed(notOwn(dir, "rwx-wx---", uid()));
  }

  @Test
  void anInstallFolderOfAnotherUserIsRefused() throws Exception {
    Files.createDirectory(base);
    Files.setPosixFilePermissions(base, PosixFilePermissions.fromString("rwx------"));
    Files.createSymbolicLink(folder.resolve("link"), base);
    // Whose folder it is cannot be changed here, but who asks can
    onThePath("id", "#!/bin/sh\necho 4711\n");
    assertFailed(notOwn(base, "rwx------", uid()));
    Path real = base;
    base = folder.resolve("link");
    assertFailed(notOwn(real, "rwx------", uid()));
  }

  @Test
  void anInstallFolderThatEverybodyMayRenameIsRefused() throws Exception {
    Path open = Files.createDirectory(folder.resolve("open"));
    base = open.resolve("mine");
    Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertFailed(
        "--install-dir " + base + ": everybody may rename what is in " + open + "; choose another");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lib/a.jar", "SHA256SUMS", "bin/launch"})
  @Tag("gate")
  void aDamagedInstallationIsReplaced(String damaged) throws Exception {
    assertEquals(1, start(node(FIRST, "a")).size());
    close();
    Path installed = base.resolve(distribution.get().id());
    byte[] whole = Files.readAllBytes(installed.resolve(damaged));
    Files.write(installed.resolve(damaged), new byte[0]);
    assertEquals(1, start(node(FIRST, "a")).size());
    assertArrayEquals(whole, Files.readAllBytes(installed.resolve(damaged)));
    assertEquals(2, count("sending the distribution"));
    assertNothingElseIsInstalled();
  }

  @ParameterizedTest
  @ValueSource(strings = {"lib/another.jar", "plugins/0/Average.class", ".hidden"})
  @Tag("gate")
  void anInstallationWithAFileMoreIsReplaced(String extra) throws Exception {
    assertEquals(1, start(node(FIRST, "a")).size());
    close();
    Path more = base.resolve(distribution.get().id()).resolve(extra);
    Files.createDirectories(more.getParent());
    Files.write(more, new byte[10]);
    assertEquals(1, start(node(FIRST, "a")).size());
    assertFalse(Files.exists(more));
    assertEquals(2, count("sending the distribution"));
  }

  @Test
  void anInstallFolderNamedAfterAnIpv6AddressHasNoColon() throws Exception {
    Path parent = base;
    base = parent.resolve("%h");
    assertEquals(1, start(node(FIRST, "::1")).size());
    assertTrue(Files.isDirectory(parent.resolve("--1")));
  }

  @Test
  void anInstallationWithoutItsListOfFilesIsReplacedWhereMoveKnowsNoTargetToo() throws Exception {
    onThePath("mv", "#!/bin/sh\n[ \"$1\" != -T ] || exit 1\nexec /bin/mv \"$@\"\n");
    assertEquals(1, start(node(FIRST, "a")).size());
    close();
    Files.delete(base.resolve(distribution.get().id()).resolve("SHA256SUMS"));
    assertEquals(1, start(node(FIRST, "a")).size());
    assertNothingElseIsInstalled();
  }

  @Test
  void anInterruptedInstallationLeavesNothingBehind() throws Exception {
    // Takes the distribution for longer than it is
    onThePath("head", "#!/bin/sh\nexec cat\n");
    Deployment started =
        deployment(Bootstrap.thisPlatform(), distribution().id(), true, node(FIRST, "a"));
    started.start();
    lines.await("sending the distribution");
    started.close();
    try (Stream<Path> installed = Files.list(base)) {
      assertEquals(List.of(), installed.toList());
    }
  }

  @Test
  void oldRestsOfInstallationsAreRemoved() throws Exception {
    Path old = Files.createDirectories(base.resolve("new-AbCdEf/lib")).getParent();
    Path young = Files.createDirectories(base.resolve("new-abcdef"));
    Files.setPosixFilePermissions(base, PosixFilePermissions.fromString("rwx------"));
    Files.setLastModifiedTime(old, FileTime.from(Instant.now().minus(Duration.ofDays(3))));
    assertEquals(1, start(node(FIRST, "a")).size());
    assertFalse(Files.exists(old));
    assertTrue(Files.exists(young));
  }

  @Test
  void theProgramOfAVersionManagerStandsForItsJvm() throws Exception {
    Path home = java.getParent().getParent();
    String text =
        "#!/bin/sh\n[ \"$1\" = -version ] || echo '    java.home = " + home + "'\nexec " + java;
    Path shim = script("shims/java", text + "\n");
    java = shim;
    assertEquals(1, start(node(FIRST, "a")).size());
    assertEquals(home.toString(), Files.readString(folder.resolve("home-workers:0")).strip());
  }

  @Test
  void variablesOfANodeDoNotReachTheScript() throws Exception {
    for (String name : List.of("platform", "id", "base", "java", "nice", "main", "host", "dir")) {
      environment.put(name, "x y");
    }
    assertEquals(1, start(node(FIRST, "a")).size());
    assertEquals("x y", Files.readString(folder.resolve("id-workers:0")).strip());
  }

  @Test
  void anotherPlatformSaysSo() throws Exception {
    assertFailed(
        "this host is "
            + Bootstrap.thisPlatform()
            + ", the distribution for Plan9 mips; deploy from such a machine",
        "Plan9 mips",
        distribution().id());
  }

  @Test
  void damageOnTheWayIsNotInstalled() throws Exception {
    assertFailed(
        "the distribution arrived damaged in " + base, Bootstrap.thisPlatform(), "0".repeat(64));
    try (Stream<Path> installed = Files.list(base)) {
      assertEquals(List.of(), installed.toList());
    }
  }

  /** What a host's shell finds before the program of that name. */
  private void onThePath(String name, String text) throws IOException {
    script("path/" + name, text);
    environment.put("PATH", folder.resolve("path") + ":" + System.getenv("PATH"));
  }

  private Object uid() throws IOException {
    return Files.getAttribute(base, "unix:uid");
  }

  private static String notOwn(Path place, String permissions, Object owner) {
    return "--install-dir "
        + place
        + ": others than you can write to it (d"
        + permissions
        + ", owner "
        + owner
        + "); chmod go-w it if it is yours, or choose another";
  }

  @Test
  void anOldGlibcIsNamedBeforeAnythingIsSent() throws Exception {
    environment.put(
        "PATH",
        script("old/getconf", "#!/bin/sh\necho glibc 2.28\n").getParent()
            + ":"
            + System.getenv("PATH"));
    assertFailed(
        "this host has glibc 2.28, and TensorFlow needs glibc 2.34 or newer; run its node in a container");
    assertEquals(0, count("sending"));
  }
}
