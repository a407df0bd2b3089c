package dev.garrison.runner.cli;

import dev.garrison.core.OptionValues;
import dev.garrison.core.UserException;
import dev.garrison.core.UserPath;
import dev.garrison.core.text.UserJson;
import dev.garrison.runner.config.ConfigFile;
import dev.garrison.runner.config.FileSpellings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Tells where in the file of {@code --config} a refused value stands. */
final class ConfigLines {
  private ConfigLines() {}

  /** The same error, with file, line and column if its option comes from the file. */
  static UserException locate(UserException error, OptionValues given) {
    // Neither JSON on the command line nor a pipe, which cannot be read again
    Optional<Path> file =
        given
            .text(ConfigFile.OPTION)
            .filter(source -> !UserJson.beginsAsObject(source))
            .map(UserPath::parse)
            .filter(Files::isRegularFile);
    Optional<String> option = error.option().filter(name -> !given.has(name));
    if (file.isEmpty() || option.isEmpty()) {
      return error;
    }
    UserJson json = UserJson.read(file.get());
    String remedy = error.remedy().map(text -> text + "; ").orElse("");
    return json.find(ConfigFile.OPTIONS).orElse(json).members().entrySet().stream()
        .filter(member -> FileSpellings.option(member.getKey()).equals(option.get()))
        .map(Map.Entry::getValue)
        .findFirst()
        .map(value -> error.withRemedy(remedy + value.located("see " + file.get())))
        .orElse(error);
  }
}
