package dev.garrison.tools.site;

import com.google.common.collect.ImmutableSet;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import com.google.common.net.HostAndPort;
import dev.garrison.core.OptionValues;
import dev.garrison.core.OutputPlace;
import dev.garrison.core.ShellWords;
import dev.garrison.core.UserException;
import dev.garrison.core.files.Durable;
import dev.garrison.core.files.Json;
import dev.garrison.core.files.ProcessLock;
import dev.garrison.core.files.StoredFormat;
import dev.garrison.core.files.StoredJson;
import dev.garrison.runner.config.CommandInputs;
import dev.garrison.runner.state.CheckpointStore;
import dev.garrison.sites.federation.Federation;
import dev.garrison.sites.federation.Invitation;
import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** All that a rehearsal stores. One rehearsal at a time has it open. One thread. */
final class RehearsalFolder implements Closeable {
  private static final String FILE = "rehearsal.json";
  private static final String LOCK = ".rehearsal.lock";
  private static final Pattern RESULTS =
      Pattern.compile("run|export|federation|initial\\.safetensors|site-\\d+");
  private static final Duration VALIDITY = Duration.ofDays(365);
  private static final long LARGEST_SCRIPT = 1 << 20;

  /** What a user may have to change in order to go on. */
  private static final ImmutableSet<String> PATIENCE =
      ImmutableSet.of("min-sites", "step-timeout", "max-wait", "no-progress");

  private static final String REMEDY = "add --overwrite to start again, or name another --dir";

  /** The stored settings, and the hashes of the command's scripts by their names. */
  private record Description(String settings, Map<String, String> files) {}

  private static final StoredJson<Description> JSON =
      new StoredJson<>(Description.class, StoredFormat.REHEARSAL, Json.COMPACT, REMEDY);

  private final RehearsalPlan plan;
  private final Path dir;
  private final ProcessLock lock;

  RehearsalFolder(RehearsalPlan plan) throws IOException {
    this.plan = plan;
    dir = plan.dir();
    OutputPlace.checkFolder("dir", dir);
    if (!Files.isDirectory(dir)) {
      Durable.createFolders(dir.toAbsolutePath().getParent());
      Durable.createFolders(dir.toAbsolutePath(), Durable.permissions("rwx------"));
    }
    if (!Files.exists(dir.resolve(FILE))
        && !Files.exists(dir.resolve(LOCK))
        && !MoreFiles.listFiles(dir).isEmpty()) {
      throw UserException.option("dir", dir, "has files, and no rehearsal; name another folder");
    }
    lock =
        ProcessLock.tryAcquire(
                dir.resolve(LOCK),
                ProcessLock.Mode.EXCLUSIVE,
                failure ->
                    System.err.println(
                        "warn: " + dir + " cannot be locked, so start no second rehearsal there"))
            .orElseThrow(() ->
                UserException.option(
                    "dir", dir, "another rehearsal is running there; name another folder"));
  }

  Path run() {
    return dir.resolve("run");
  }

  Path export() {
    return dir.resolve("export");
  }

  Path initial() {
    return dir.resolve("initial.safetensors");
  }

  Path site(int number) {
    return dir.resolve("site-" + number);
  }

  private Path federation() {
    return dir.resolve("federation");
  }

  /** The number of rounds that the server has saved. */
  long roundsDone() throws IOException {
    return Files.isDirectory(run())
        ? new CheckpointStore(run(), 1, 1).steps().stream().reduce(0L, Math::max)
        : 0;
  }

  /** Whether the server needs no site any more. It may have stopped early. */
  boolean isComplete() throws IOException {
    return Files.isDirectory(export()) || roundsDone() >= plan.rounds();
  }

  /**
   * Starts a new rehearsal, unless the stored one has made a round. That one must have the same
   * settings, but its script may have been corrected.
   */
  void prepare() throws IOException {
    Path file = dir.resolve(FILE);
    if (plan.overwrite() || roundsDone() == 0) {
      inputs().checkFolder("dir", dir, RehearsalFolder::isResult);
      for (Path old : MoreFiles.listFiles(dir)) {
        if (isResult(old)) {
          Durable.discard(old);
        }
      }
    } else {
      compareWith(file);
    }
    JSON.write(file, description());
  }

  private static boolean isResult(Path entry) {
    return RESULTS.matcher(entry.getFileName().toString()).matches();
  }

  /** Returns what the server's options and the script's command name. */
  private CommandInputs inputs() {
    CommandInputs inputs = CommandInputs.ofRun(plan.server());
    for (String word : plan.command()) {
      inputs.addPaths(List.of(word.replaceFirst("^--?[\\w-]+=", ""))).addSpec(word);
    }
    return inputs;
  }

  private void compareWith(Path file) throws IOException {

    if (!Files.isRegularFile(file) || !Files.isRegularFile(initial())) {
      throw new UserException(dir + ": the rehearsal there lacks some of its files")
          .withRemedy(REMEDY);
    }
    Description stored = JSON.read(file);
    if (!stored.settings.equals(settings())) {
      throw new UserException(
              "%s: has a rehearsal with other settings (%s)".formatted(dir, stored.settings))
          .withRemedy(REMEDY);
    }
    for (Map.Entry<String, String> script : stored.files.entrySet()) {
      if (!hash(script.getKey()).equals(Optional.of(script.getValue()))) {
        if (isComplete()) {
          throw new UserException(
                  "%s: has a complete rehearsal of an earlier %s".formatted(dir, script.getKey()))
              .withRemedy(REMEDY);
        }
        System.err.printf(
            "warn: %s has changed, and the rounds so far are of the earlier one; --overwrite starts again%n",
            script.getKey());
      }
    }
  }

  private Description description() throws IOException {
    Map<String, String> files = new LinkedHashMap<>();
    for (String word : plan.command()) {
      hash(word).ifPresent(hash -> files.put(word, hash));
    }
    return new Description(settings(), files);
  }

  private String settings() {
    OptionValues all =
        OptionValues.none()
            .with("sites", plan.sites())
            .with("f", plan.f())
            .with("liars", plan.liars())
            .with("rounds", plan.rounds());
    if (plan.liars() > 0) {
      all = all.with(plan.attack().isLocal() ? "local-attack" : "attack", plan.attack().spec());
    }
    OptionValues server = plan.server().without(PATIENCE);
    for (String option : server.given().stream().sorted().toList()) {
      all = all.with(option, server.all(option));
    }
    return ShellWords.join(all.words()) + " -- " + ShellWords.join(plan.command());
  }

  /** Empty unless this word of the command names a script, or another small file. */
  private static Optional<String> hash(String word) throws IOException {
    File file = new File(word);
    return file.isFile() && file.canRead() && file.length() <= LARGEST_SCRIPT
        ? Optional.of(Hashing.sha256().hashBytes(Files.readAllBytes(file.toPath())).toString())
        : Optional.empty();
  }

  /** Points each site to this address. A site that has an invitation keeps its identity. */
  void invite(HostAndPort address) throws IOException {
    Federation federation = Federation.create(federation(), Clock.systemUTC());
    for (int number = 0; number < plan.sites(); number++) {
      Path file = site(number).resolve("invitation");
      Invitation first =
          Files.exists(file)
              ? Invitation.read(file)
              : federation.invite(site(number).getFileName().toString(), address, VALIDITY);
      new Invitation(first.name(), address, first.authority(), first.token(), first.expires())
          .write(file);
    }
  }

  /** The whole command line of {@code garrison train}. */
  List<String> serverWords(HostAndPort address) {
    return plan.training()
        .with("sites", federation())
        .with("listen", address)
        .with("experiment", "tensors")
        .with("experiment-args", experimentArguments())
        .with("checkpoint-dir", run())
        .with("export-dir", export())
        .words();
  }

  /** Apart from the experiment's name, since the path may have a comma. */
  private List<String> experimentArguments() {
    List<String> all = new ArrayList<>(List.of("file:" + initial()));
    all.addAll(plan.server().all("experiment-args"));
    return all;
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
