package dev.garrison.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What Slurm, MPI and Kubeflow tell a process. */
class EngineVariablesTest {
  private static Map<String, String> variables(String text) {
    return Splitter.on(' ').withKeyValueSeparator('=').split(text.replace("~", "SLURM_"));
  }

  private static String nodes(ClusterSpec spec) {
    return Joiner.on(' ').join(Iterables.concat(spec.jobs().values()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "slurm | ~JOB_NODELIST=n[1-2] ~TASKS_PER_NODE=64(x2) | n1:7000 n2:7000",
        "slurm:9 | ~JOB_NODELIST=a,b,c ~NTASKS=5 ~TASKS_PER_NODE=2(x2),1 | a:9 a:10 b:9 b:10 c:9",
        "slurm:0 | ~JOB_NODELIST=a,b,c ~STEP_NODELIST=b,c ~STEP_TASKS_PER_NODE=1,2 | b:0 c:0 c:0",
        "slurm:1 | ~JOB_NODELIST=a,b ~STEP_NODELIST=a ~STEP_NUM_TASKS=1 | a:1 b:1",
        "slurm:1 | ~JOB_NODELIST=a ~JOB_NODELIST_HET_GROUP_0=a ~JOB_NODELIST_HET_GROUP_1=g[1-2] | a:1 g1:1 g2:1"
      })
  void slurmsTasksAreNodes(String source, String given, String expected) {
    assertEquals(expected, nodes(ClusterSource.read(source, variables(given))));
  }

  @Test
  void bothDialectsOfHostFilesAreRead(@TempDir Path folder) throws IOException {
    Path file =
        Files.writeString(folder.resolve("hosts"), "a slots=2 max_slots=8 # first\r\n\nb:2\nc\n");
    assertEquals(
        "a:7000 a:7001 b:7000 b:7001 c:7000",
        nodes(ClusterSource.read("hostfile:" + file, Map.of())));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "OMPI_COMM_WORLD_RANK=2 OMPI_COMM_WORLD_SIZE=5 ~PROCID=0 ~NTASKS=9",
        "PMI_RANK=2 PMI_SIZE=5",
        "MV2_COMM_WORLD_RANK=2 MV2_COMM_WORLD_SIZE=5",
        "PMIX_RANK=2 ~NTASKS=5",
        "PMIX_RANK=2 GARRISON_SIZE=5",
        "~PROCID=2 ~NTASKS=5"
      })
  void everyLauncherTellsTheRank(String given) {
    assertEquals(Optional.of(new Rank(2, 5)), Rank.of(variables(given)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"PMI_RANK=5 PMI_SIZE=5", "PMIX_RANK=1", "PMI_RANK=x PMI_SIZE=2"})
  void aRankWithoutSenseIsRefused(String given) {
    assertThrows(UserException.class, () -> Rank.of(variables(given)));
  }

  private static TfConfig config(String text) {
    return TfConfig.read(Map.of("TF_CONFIG", text.replace('\'', '"')));
  }

  @Test
  void theChiefServesWhereThereIsNoParameterServer() {
    String rest =
        "'chief':['c:1'],'worker':['w:1']},'task':{'type':'chief','index':0},'environment':'cloud'}";
    assertEquals("ps", config("{'cluster':{" + rest).job());
    TfConfig beside = config("{'cluster':{'ps':['p:1']," + rest);
    assertEquals(
        "workers:1 of p:1 w:1 c:1",
        beside.job() + ":" + beside.index() + " of " + nodes(beside.cluster()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "[",
        "{}",
        "{'cluster':3}",
        "{'cluster':{'ps':['a:1']},'task':{}}",
        "{'cluster':{'ps':['a:1']},'task':{'type':'ps','index':1}}"
      })
  void anotherFormIsRefused(String text) {
    assertThrows(UserException.class, () -> config(text));
  }

  @Test
  void aClusterWithANameIsTheSameAnywhere() {
    ClusterSpec here = ClusterSpec.parse("{\"id\":\"lab\",\"ps\":[\"a:0\"]}");
    assertEquals(here.id(), ClusterSpec.parse("{\"ps\":[\"b:1\"],\"id\":\"lab\"}").id());
    assertNotEquals(here.id(), new ClusterSpec(here.jobs()).id());
    assertEquals(here, ClusterSpec.parse(here.canonical()));
  }

  @Test
  void aFileNeedsNoSign(@TempDir Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("hosts"), "a\nb:7001\n");
    assertEquals("a:7000 b:7001", nodes(ClusterSource.read(file.toString(), Map.of())));
  }
}
