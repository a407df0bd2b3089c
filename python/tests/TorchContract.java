import dev.garrison.aggregators.DeviceContract;
import dev.garrison.aggregators.python.PythonCaller;
import dev.garrison.aggregators.python.PythonDevice;
import dev.garrison.aggregators.space.DeviceSpace;
import java.io.PrintWriter;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.EngineFilter;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Holds the memory of the Python program that has started it to every device's contract. */
public class TorchContract extends DeviceContract {
  @Override
  protected DeviceSpace<?> open(Consumer<String> lines) {
    return new DeviceSpace<>(new PythonDevice(PythonCaller::current, OptionalLong.empty()), lines);
  }

  public static void main(String[] none) {
    SummaryGeneratingListener listener = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(TorchContract.class))
                .filters(EngineFilter.includeEngines("junit-jupiter"))
                .build(),
            listener);
    var summary = listener.getSummary();
    summary.printFailuresTo(new PrintWriter(System.out, true), 8);
    System.out.printf(
        "passed %d, failed %d%n", summary.getTestsSucceededCount(), summary.getTotalFailureCount());
  }
}
