package dev.garrison.runner.process;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalLocksTest {
  @ParameterizedTest
  @CsvSource({"/scratch/run, localflock", "/scratch2,", "/scratch/safe/run,", "/my home, nolock"})
  void theDeepestMountDecides(Path folder, String option) {
    String mounts =
        """
        a:/ /scratch/safe nfs4 rw,local_lock=none 0 0
        b:/ /scratch lustre rw,localflock 0 0
        c:/ /my\\040home nfs rw,nolock,local_lock=all 0 0
        /dev/sda / ext4 rw 0 0
        """;
    assertEquals(Optional.ofNullable(option), FolderLock.localLockOption(folder, mounts));
  }
}
