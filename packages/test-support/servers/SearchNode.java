import java.nio.file.*;
import java.util.*;
import java.util.concurrent.CountDownLatch;
import org.opensearch.common.settings.Settings;
import org.opensearch.node.InternalSettingsPreparer;

/** Runs a search server of one node from its Maven artifacts. Arguments: its folder, its HTTP port, its transport port. */
public final class SearchNode {
  public static void main(String[] args) throws Exception {
    Path home = Path.of(args[0]).toAbsolutePath();
    Files.createDirectories(home.resolve("config"));
    Settings settings = Settings.builder()
        .put("path.home", home).put("path.data", home.resolve("data")).put("path.logs", home.resolve("logs"))
        .put("cluster.name", "test").put("node.name", "test").put("network.host", "127.0.0.1")
        .put("http.port", args[1]).put("transport.port", args[2]).put("discovery.type", "single-node")
        .put("cluster.routing.allocation.disk.threshold_enabled", false).build();
    var node = new NodeWithPlugins(InternalSettingsPreparer.prepareEnvironment(settings, Map.of(), null, () -> "test"));
    CountDownLatch stopped = new CountDownLatch(1);
    Runtime.getRuntime().addShutdownHook(new Thread(() -> {
      try { node.close(); } catch (Exception e) { e.printStackTrace(); }
      stopped.countDown();
    }));
    node.start();
    stopped.await();
  }
}
