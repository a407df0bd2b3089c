package dev.garrison.spark;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a script of Spark SQL, which Spark takes only one statement at a time. */
final class Statements {
  /** Strings, quoted names and comments, in which a semicolon ends nothing; then any other sign. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|`[^`]*+`|(--[^\\n]*+|/\\*(?!\\+).*?\\*/)|.");

  private Statements() {}

  static List<String> of(String script) {
    List<String> all = new ArrayList<>();
    StringBuilder statement = new StringBuilder();
    Matcher token = TOKEN.matcher(script + "\n;");
    while (token.find()) {
      if (token.group().equals(";")) {
        all.add(statement.toString().strip());
        statement.setLength(0);
      } else {
        statement.append(token.group(1) == null ? token.group() : " ");
      }
    }
    all.removeIf(String::isEmpty);
    return all;
  }
}
