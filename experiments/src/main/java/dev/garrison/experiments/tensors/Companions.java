package dev.garrison.experiments.tensors;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.io.ByteSource;
import com.google.common.io.ByteStreams;
import com.google.common.io.MoreFiles;
import dev.garrison.core.text.UserJson;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * The files that Transformers needs beside a model: its generation settings, and its tokenizer or
 * processor. They are data, and never code. Python's {@code companions.py} has the same patterns.
 */
final class Companions {
  private static final String MARK = "garrison.companions";
  private static final String TEMPLATES = "additional_chat_templates";
  private static final int MOST_BYTES = 256 << 20;

  private static final Pattern DATA =
      Pattern.compile(
          "([\\w-]+/)?\\w[\\w.-]*\\.(json|txt|jinja|model|spm|codes|bpe|tiktoken|tokenizer)");

  /** A model's folder may also hold logs, results and examples. */
  private static final Pattern USUAL =
      Pattern.compile(
          "(generation|tokenizer|(video_)?(pre)?processor)_config\\.json"
              + "|(tokenizer|special_tokens_map|added_tokens|normalizer|tekken)\\.json"
              + "|([a-z]+_)?vocab(-src|-tgt)?\\.(json|txt)|(merges|dict)\\.txt|bpe\\.codes"
              + "|chat_template\\.(json|jinja)|additional_chat_templates/.*\\.jinja"
              + "|(tokenizer|spiece|spm|sentencepiece(\\.bpe)?|tiktoken)\\.model|.*\\.(spm|tiktoken)");

  private static final ImmutableSet<String> OF_THE_MODEL =
      ImmutableSet.of(
          TensorFiles.MODEL_CONFIG, TensorFiles.ADAPTER_CONFIG, TensorFiles.INDEX, "labels.json");

  private Companions() {}

  /** Those in a folder of {@code save_pretrained}, by their paths in it. */
  static ImmutableMap<String, ByteSource> in(Path folder) throws IOException {
    Map<String, ByteSource> found = new TreeMap<>();
    for (String prefix : new String[] {"", TEMPLATES + "/"}) {
      if (Files.isDirectory(folder.resolve(prefix)) && Files.isReadable(folder.resolve(prefix))) {
        for (Path file : MoreFiles.listFiles(folder.resolve(prefix))) {
          String name = prefix + file.getFileName();
          if (isData(name) && USUAL.matcher(name).matches() && Files.isRegularFile(file)) {
            found.put(name, ByteSource.wrap(Files.readAllBytes(file)));
          }
        }
      }
    }
    return ImmutableMap.copyOf(found);
  }

  /** Those that {@code garrison.torch.save} has put into the metadata, as Base64 of gzip. */
  static Map<String, ByteSource> marked(TensorFiles files) {
    Map<String, ByteSource> found = new TreeMap<>();
    files
        .mark(MARK)
        .map(UserJson::members)
        .orElse(ImmutableMap.of())
        .forEach((name, text) -> {
          if (!isData(name)) {
            throw text.error("is no data file of a tokenizer or processor")
                .withRemedy("write the initial file again with garrison.torch.save");
          }
          found.put(name, unpacked(text));
        });
    return found;
  }

  private static boolean isData(String name) {
    return DATA.matcher(name).matches() && !OF_THE_MODEL.contains(name);
  }

  private static ByteSource unpacked(UserJson text) {
    try (InputStream in =
        new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(text.text())))) {
      byte[] contents = ByteStreams.toByteArray(ByteStreams.limit(in, MOST_BYTES));
      if (in.read() >= 0) {
        throw text.error("has more than %d MB".formatted(MOST_BYTES >> 20));
      }
      return ByteSource.wrap(contents);
    } catch (IOException | IllegalArgumentException e) {
      throw text.error("is damaged").withRemedy("copy or write the initial file again").because(e);
    }
  }
}
