import dev.garrison.runner.Main;
import dev.garrison.runner.trainers.StopSignal;
import java.util.Scanner;

/** Trains once for each line of its input, so that many tests share one JVM. */
final class Runs {
  public static void main(String[] none) throws InterruptedException {
    for (Scanner lines = new Scanner(System.in); lines.hasNextLine(); ) {
      System.out.println("status " + Main.run(new StopSignal(), lines.nextLine().split(" ")));
    }
  }
}
