package dev.garrison.tools.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Preconditions;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.hash.Hashing;
import com.google.gson.JsonParser;
import dev.garrison.cluster.tls.CredentialStore;
import dev.garrison.cluster.tls.TaskId;
import dev.garrison.core.ClusterSpec;
import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.tools.data.Data;
import dev.garrison.tools.predict.Predict;
import dev.garrison.tools.site.Site;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Makes a fixture of the formats that hold private keys. {@code releases/make.sh} runs this in an
 * empty folder, with a release's jars as the class path. The fixtures are:
 *
 * <ul>
 *   <li>{@code credentials}: a cluster's folder.
 *   <li>{@code sites}: a federation, its invitations, three steps of a run, and three homes. As far
 *       as the release can, each home has a model with its predictions: site a the joint one, b a
 *       fine-tuned one, and c one trained alone.
 *   <li>{@code private-site}: a private run of site a, which has a limit and a privacy budget. The
 *       invitations of b and c are unused.
 *   <li>{@code own-bias}: a run of site a, whose home keeps the server's model beside the one with
 *       its own output bias, and the predictions of both.
 * </ul>
 */
final class KeyedFixtures {
  static final String CLUSTER = "{\"ps\": [\"a:1\"], \"workers\": [\"b:2\"]}";

  private static final ImmutableList<String> SITES = ImmutableList.of("a", "b", "c");
  private static final String WITHOUT_MODELS = "92ac3638";
  private static final String WITHOUT_PERSONAL_MODELS = "b80da6d9";

  private final String address;

  private KeyedFixtures() throws IOException {
    try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
  }

  /** Takes the fixture's path, which ends with the release's commit and the fixture's name. */
  public static void main(String[] args) throws Exception {
    Path fixture = Path.of(args[0]);
    Path here = Path.of("").toAbsolutePath();
    KeyedFixtures maker = new KeyedFixtures();
    switch (fixture.getFileName().toString()) {
      case "credentials" ->
          new CredentialStore(here, ClusterSpec.parse(CLUSTER)).issue(TaskId.CLIENT);
      case "sites" -> maker.sites(fixture.getParent().getFileName().toString());
      case "private-site" -> maker.privateSite();
      case "own-bias" -> maker.ownBias();
      default -> throw new IllegalArgumentException("unknown fixture " + fixture);
    }
    KeyRemover.copy(here, fixture, maker.address);
    FreshKeys.renewDigest(fixture.resolve("real"));
    // The release's servers may have left threads.
    System.exit(0);
  }

  private void sites(String commit) throws Exception {
    writeTables();
    List<Future<?>> sites = new ArrayList<>();
    for (String name : SITES) {
      invite(name);
      sites.add(join(name, ""));
    }
    train("--aggregator median --f 1 --min-sites 3");
    for (Future<?> site : sites) {
      site.get();
    }
    if (commit.equals(WITHOUT_MODELS)) {
      return;
    }
    run(Site.class, "report --home b-home --keep");
    if (!commit.equals(WITHOUT_PERSONAL_MODELS)) {
      // The joint model cannot fit these labels, so the one trained alone wins.
      Files.writeString(Path.of("opposite.csv"), table(3, 100, -1));
      run(Site.class, "report --home c-home --personal --data csv,file:opposite.csv");
    }
    for (String name : SITES) {
      run(Predict.class, "%s-home --input a.csv --output %1$s.predicted".formatted(name));
    }
  }

  private void privateSite() throws Exception {
    writeTables();
    invite("a");
    Future<?> site = join("a", "--max-steps 50 --privacy-budget epsilon:3,delta:1e-5");
    train("--aggregator average --privacy rate:0.2,noise:3 --min-sites 1");
    site.get();
    invite("b");
    invite("c");
  }

  private void ownBias() throws Exception {
    writeTables();
    invite("a");
    Future<?> site = join("a", "");
    train("--aggregator average --class-weights balanced-training --min-sites 1");
    site.get();
    run(Predict.class, "a-home --input a.csv --output a.predicted");
    run(Predict.class, "a-home --joint --input a.csv --output joint.predicted");
  }

  private static void writeTables() throws Exception {
    for (String name : SITES) {
      Files.writeString(Path.of(name + ".csv"), table(SITES.indexOf(name), 30, 1));
    }
    run(Data.class, "csv,file:a.csv,label:ill --write-schema schema.json");
  }

  private static String table(int seed, int rows, int sign) {
    return new SplittableRandom(seed)
        .ints(rows, -50, 50)
        .mapToObj(x -> x + (x % 2 == 0 ? ",north," : ",south,") + (sign * x > 0 ? "yes" : "no"))
        .collect(Collectors.joining("\n", "x,town,ill\n", "\n"));
  }

  /**
   * Invites a site, and replaces the secret token with a repeated letter. A test could not put in a
   * fresh one, since checkpoints name a site by its token's hash.
   */
  private void invite(String name) throws Exception {
    run(
        Site.class,
        "invite %s --federation fed --address %s --out %1$s.invite".formatted(name, address));
    Path invitation = Path.of(name + ".invite");
    String text = Files.readString(invitation);
    String token = JsonParser.parseString(text).getAsJsonObject().get("token").getAsString();
    String dummy = name.repeat(token.length());
    Files.writeString(invitation, text.replace(token, dummy));
    Path members = Path.of("fed/members.json");
    Files.writeString(members, Files.readString(members).replace(hash(token), hash(dummy)));
  }

  private static String hash(String token) {
    return Hashing.sha256().hashString(token, UTF_8).toString();
  }

  private static Future<?> join(String name, String options) {
    String command = "join %s.invite --home %1$s-home --data csv,file:%1$s.csv --proxy none ";
    FutureTask<?> site = new FutureTask<>(() -> run(Site.class, command.formatted(name) + options));
    Thread thread = new Thread(site);
    thread.setDaemon(true);
    thread.start();
    return site;
  }

  private void train(String options) throws ReflectiveOperationException {
    run(
        Main.class,
        "--schema schema.json --model jvm-logistic --nb-workers 3 --lr 0.1 --worker-momentum 0.5"
            + " --no-progress --summary-delta -1 --summary-period -1 --until-step 3 --sites fed"
            + " --listen %s --max-wait 2m --checkpoint-dir real %s".formatted(address, options));
  }

  /** Unlike {@link StoredFolder#run}, this captures no output, so several can run at once. */
  private static int run(Class<?> program, String command) throws ReflectiveOperationException {
    Object words = Splitter.on(' ').omitEmptyStrings().splitToList(command).toArray(String[]::new);
    Method run =
        Stream.of(program.getDeclaredMethods())
            .filter(method -> method.getName().equals("run") && method.isVarArgs())
            .findFirst()
            .orElseThrow();
    run.setAccessible(true);
    int status =
        (int)
            (run.getParameterCount() == 1
                ? run.invoke(null, words)
                : run.invoke(null, new StopSignal(), words));
    Preconditions.checkState(status == 0, "%s ended with status %s", command, status);
    return status;
  }
}
