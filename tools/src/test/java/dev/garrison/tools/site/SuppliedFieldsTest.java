package dev.garrison.tools.site;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.CaseFormat;
import com.google.common.base.Splitter;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.garrison.cluster.sites.proto.EnrolRequest;
import dev.garrison.cluster.wire.proto.ToServer;
import dev.garrison.data.tables.inference.ColumnSummary;
import dev.garrison.data.tables.inference.TableSummary;
import dev.garrison.experiments.shards.Manifest;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Keeps the table in docs/security.md complete. {@link BadSuppliersTest} spoils the same fields.
 */
class SuppliedFieldsTest {
  static Stream<String> ofMessages() {
    return ToServer.getDescriptor().getFields().stream().flatMap(kind -> of(kind.getMessageType()));
  }

  private static Stream<String> of(Descriptor message) {
    return message.getFields().stream()
        .flatMap(field ->
            field.getJavaType() == FieldDescriptor.JavaType.MESSAGE && !field.isMapField()
                ? of(field.getMessageType())
                : Stream.of(FalseSite.name(field)));
  }

  static Stream<String> ofManifests() throws ClassNotFoundException {
    return Stream.concat(
        Manifest.KEYS.stream(), keys(Class.forName(Manifest.class.getPackageName() + ".Shard")));
  }

  static Stream<String> ofSummaries() {
    return Streams.concat(Stream.of("format"), keys(TableSummary.class), keys(ColumnSummary.class));
  }

  private static Stream<String> keys(Class<?> type) {
    return Stream.of(type.getDeclaredFields())
        .filter(field -> !Modifier.isStatic(field.getModifiers()))
        .map(field -> CaseFormat.LOWER_CAMEL.to(CaseFormat.LOWER_HYPHEN, field.getName()));
  }

  @Test
  void theManualListsExactlyTheFieldsThatOthersSupply() throws Exception {
    Set<String> listed = new TreeSet<>();
    Pattern.compile("(?m)(?:^\\| |; )(\\w+): ((?:`[\\w-]+` ?)+)")
        .matcher(Files.readString(Path.of("../docs/security.md")))
        .results()
        .forEach(group ->
            Splitter.onPattern("[` ]")
                .omitEmptyStrings()
                .split(group.group(2))
                .forEach(field -> listed.add(group.group(1) + "." + field)));
    Set<String> supplied =
        Streams.concat(
                ofMessages(),
                of(EnrolRequest.getDescriptor()),
                ofManifests().map("manifest."::concat),
                ofSummaries().map("summary."::concat))
            .collect(Collectors.toSet());

    assertEquals(Set.of(), Sets.symmetricDifference(supplied, listed));
  }
}
