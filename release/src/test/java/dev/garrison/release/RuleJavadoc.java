package dev.garrison.release;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The labelled parts of a rule's class comment, as Markdown for its entry in the manual. */
final class RuleJavadoc {
  private static final Pattern CLASS_COMMENT = Pattern.compile("(?ms)^/\\*\\*(.*?)\\*/");
  private static final Pattern STEP = Pattern.compile(" \\((\\d+)\\) (\\p{Lu}.*?\\.)(?= |$)");

  private final Class<?> rule;
  private final String text;

  RuleJavadoc(Class<?> rule) {
    this.rule = rule;
    Matcher comment = CLASS_COMMENT.matcher(source(rule));
    assertTrue(comment.find(), rule + " has no class comment");
    text =
        comment
            .group(1)
            .replaceAll("(\\s*\\n \\*)+\\s*", " ")
            .replaceAll("\\{@(?:code|link) ([^}]*)}", "`$1`");
  }

  private static String source(Class<?> rule) {
    try {
      return Desk.read("aggregators/src/main/java/" + rule.getName().replace('.', '/') + ".java");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** What follows the label, up to the end of its paragraph or the next label. */
  String part(String label) {
    Matcher part =
        Pattern.compile(label + "([^:.]*): (.*?)\\s*(<p>|Requirement:|Cost:|$)").matcher(text);
    assertTrue(part.find(), "the class comment of %s lacks \"%s:\"".formatted(rule, label));
    return withStepsListed("**%s%s:** %s".formatted(label, part.group(1), part.group(2)));
  }

  /** Turns sentences like "(1) Sort." into a nested list. Text after them becomes a new item. */
  private static String withStepsListed(String item) {
    Matcher step = STEP.matcher(item);
    StringBuilder list = new StringBuilder();
    int end = 0;
    while (step.find()) {
      step.appendReplacement(list, "\n    $1. $2");
      end = step.end();
    }
    if (end > 0 && end < item.length()) {
      list.append("\n-");
    }
    return step.appendTail(list).toString();
  }
}
