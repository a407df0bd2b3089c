package dev.garrison.deploy.gpu;

import com.google.common.base.Splitter;
import dev.garrison.experiments.datasets.Download;
import java.io.IOException;
import java.net.URI;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where the archives come from. Both addresses end in a slash.
 *
 * @param maven Maven Central or a mirror
 * @param pypi PyPI's simple index (PEP 503) or a mirror
 */
record Repositories(URI maven, URI pypi) {
  /** The address of an archive. A wheel's is on its project's page. */
  URI locate(GpuArchive archive, Download download) throws IOException {
    String name = archive.name();
    if (!archive.isWheel()) {
      String version = Splitter.on('-').splitToList(name).get(3);
      return maven.resolve("org/tensorflow/tensorflow-core-native/" + version + "/" + name);
    }
    URI page = pypi.resolve(name.substring(0, name.indexOf('-')).replace('_', '-') + "/");
    Matcher link =
        Pattern.compile("href=[\"']([\\w.:/~+@=-]*" + Pattern.quote(name) + ")[#\"']")
            .matcher(download.page(page));
    if (!link.find()) {
      throw new IOException(page + " has no link to it");
    }
    return page.resolve(link.group(1));
  }
}
