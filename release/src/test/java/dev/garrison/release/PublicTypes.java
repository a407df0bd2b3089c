package dev.garrison.release;

import com.google.common.base.Joiner;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the types that other packages can name, except those marked {@code @Internal}. Reads
 * sources, whose indentation the formatter fixes, so that no module has to be built.
 */
final class PublicTypes {
  private static final Pattern DECLARATION =
      Pattern.compile("( *)((?:[a-z-]+ )*)(class|enum|record|@?interface) ([A-Z]\\w*)");

  private record Scope(String name, boolean visible, boolean isInterface) {}

  private PublicTypes() {}

  /** Binary names, from the main sources of every module. */
  static Set<String> under(Path root) throws IOException {
    Set<String> names = new TreeSet<>();
    for (Path module : MoreFiles.listFiles(root)) {
      Path sources = module.resolve("src/main/java");
      if (!Files.isDirectory(sources) || module.endsWith("test-fixtures")) {
        continue;
      }
      try (Stream<Path> files = Files.walk(sources)) {
        for (Path file : files.filter(one -> one.toString().endsWith(".java")).toList()) {
          names.addAll(
              in(
                  Joiner.on('.').join(sources.relativize(file.getParent())),
                  Files.readString(file)));
        }
      }
    }
    return names;
  }

  static List<String> in(String packageName, String source) {
    List<String> names = new ArrayList<>();
    List<Scope> open = new ArrayList<>(List.of(new Scope(packageName, true, false)));
    boolean internal = false;
    for (String line : source.lines().toList()) {
      Matcher type = DECLARATION.matcher(line);
      if (type.lookingAt() && type.group(1).length() / 2 < open.size()) {
        int depth = type.group(1).length() / 2;
        Scope outer = open.get(depth);
        String name = outer.name() + (depth == 0 ? "." : "$") + type.group(4);
        boolean visible =
            outer.visible()
                && !internal
                && (outer.isInterface() || type.group(2).matches("(public|protected) .*"));
        open.subList(depth + 1, open.size()).clear();
        open.add(new Scope(name, visible, type.group(3).endsWith("interface")));
        if (visible) {
          names.add(name);
        }
        internal = false;
      } else if (line.isBlank()) {
        internal = false;
      } else if (line.strip().equals("@Internal")) {
        internal = true;
      }
    }
    return names;
  }
}
