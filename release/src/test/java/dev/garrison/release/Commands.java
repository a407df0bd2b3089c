package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.MoreCollectors;
import com.google.common.io.MoreFiles;
import dev.garrison.runner.cli.CommandSyntax;
import dev.garrison.runner.cli.HelpPage;
import dev.garrison.runner.trainers.StopSignal;
import dev.garrison.testing.Printed;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The help of every command, without starting a JVM for each. The programs' entry points are not
 * public, so it calls them by reflection.
 */
final class Commands {
  private static final int WIDTH = 80;
  private static final String[] HELP = {"--help"};
  private static final ImmutableMap<String, String> PROGRAMS =
      ImmutableMap.<String, String>builder()
          .put("data", "tools.data.Data")
          .put("site", "tools.site.Site")
          .put("privacy", "tools.privacy.PrivacyCommand")
          .put("resume", "runner.Resume")
          .put("export", "tools.export.Export")
          .put("watch", "tools.watch.Watch")
          .put("evaluate", "tools.evaluate.Evaluate")
          .put("predict", "tools.predict.Predict")
          .put("plot", "tools.plot.Plot")
          .put("gpu", "deploy.gpu.GpuCommand")
          .put("advise", "compare.advise.Advise")
          .put("redteam", "compare.redteam.RedTeam")
          .put("sweep", "compare.sweep.Sweep")
          .put("replay", "tools.replay.Replay")
          .put("deploy", "deploy.Main")
          .put("task", "deploy.task.TaskMain")
          .put("detox", "tools.detox.Detox")
          .put("signsgd", "tools.signsgd.SignSgd")
          .put("peer", "tools.peer.Peer")
          .buildOrThrow();
  private static final ImmutableMap<String, String> BENCHMARKS =
      ImmutableMap.<String, String>builder()
          .put("benchmark", "RuleBenchmark")
          .put("benchmark --sites", "SiteBenchmark")
          .put("benchmark --codecs", "CodecBenchmark")
          .put("benchmark --mpi", "MpiBenchmark")
          .put("benchmark --peers", "PeerBenchmark")
          .put("benchmark --signs", "SignTable")
          .put("benchmark --wire", "WireBenchmark")
          .buildOrThrow();

  private Commands() {}

  /** By the words after {@code garrison}: train first, then in the order of the overview. */
  static Map<String, String> help(Desk desk) throws Exception {
    Map<String, String> help = new LinkedHashMap<>(Map.of("train", HelpPage.text(WIDTH)));
    for (String verb : Desk.all("(?m)^  ([a-z]+) ", desk.run(0, "garrison").out())) {
      switch (verb) {
        case "train", "help", "version" -> {}
        case "site" -> {
          help.put(verb, printed(type(PROGRAMS.get(verb)), null));
          help.put("site rehearse", script(desk, "site rehearse"));
        }
        case "cloud" -> addCloud(help);
        case "benchmark" -> addBenchmarks(help);
        case "reproduce" -> addStudies(help, desk);
        default ->
            help.put(
                verb,
                PROGRAMS.containsKey(verb)
                    ? printed(type(PROGRAMS.get(verb)), null)
                    : script(desk, verb));
      }
    }
    return help;
  }

  private static void addCloud(Map<String, String> help) throws ReflectiveOperationException {
    help.put("cloud", text("cloud.CloudHelp"));
    Class<?> verbs = type("cloud.Verb");
    for (Object verb : verbs.getEnumConstants()) {
      CommandSyntax syntax = (CommandSyntax) method(verbs, "syntax", verb).invoke(verb);
      help.put("cloud " + verb, syntax.help(WIDTH));
    }
  }

  private static void addBenchmarks(Map<String, String> help) throws ReflectiveOperationException {
    for (Map.Entry<String, String> benchmark : BENCHMARKS.entrySet()) {
      Object program =
          method(type("benchmarks." + benchmark.getValue()), "program", null).invoke(null);
      help.put(benchmark.getKey(), printed(program.getClass(), program));
    }
  }

  private static void addStudies(Map<String, String> help, Desk desk) throws Exception {
    help.put("reproduce", script(desk, "reproduce"));
    List<String> studies =
        MoreFiles.listFiles(Desk.ROOT.resolve("bin/studies")).stream()
            .map(file -> "reproduce " + file.getFileName())
            .filter(command -> !command.contains("."))
            .sorted()
            .toList();
    for (String command : studies) {
      help.put(command, script(desk, command));
    }
  }

  private static String script(Desk desk, String command) throws Exception {
    return desk.run(0, "garrison " + command + " --help").out();
  }

  private static String text(String helpClass) throws ReflectiveOperationException {
    return (String) method(type(helpClass), "text", null).invoke(null, WIDTH);
  }

  private static String printed(Class<?> program, Object instance)
      throws ReflectiveOperationException {
    Map<Class<?>, Object> values =
        Map.of(StopSignal.class, new StopSignal(), Path.class, Desk.ROOT, String[].class, HELP);
    Method run = method(program, "run", instance);
    try (Printed printed = new Printed()) {
      Object status =
          run.invoke(instance, Arrays.stream(run.getParameterTypes()).map(values::get).toArray());
      assertEquals("", printed.err(), program.getName());
      assertEquals(0, status, program.getName());
      return printed.out();
    }
  }

  private static Class<?> type(String name) throws ClassNotFoundException {
    return Class.forName("dev.garrison." + name);
  }

  /** The only method of this name; a static one if {@code instance} is null. */
  private static Method method(Class<?> type, String name, Object instance) {
    Method method =
        Arrays.stream(type.getDeclaredMethods())
            .filter(one -> one.getName().equals(name))
            .filter(one -> Modifier.isStatic(one.getModifiers()) == (instance == null))
            .collect(MoreCollectors.onlyElement());
    method.setAccessible(true);
    return method;
  }
}
