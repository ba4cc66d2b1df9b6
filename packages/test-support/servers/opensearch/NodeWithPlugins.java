import java.util.List;
import org.opensearch.Version;
import org.opensearch.analysis.common.CommonAnalysisModulePlugin;
import org.opensearch.env.Environment;
import org.opensearch.node.Node;
import org.opensearch.plugins.PluginInfo;
import org.opensearch.transport.Netty4ModulePlugin;

/** A node of OpenSearch that takes HTTP and the common analyzers from the class path. */
final class NodeWithPlugins extends Node {
  NodeWithPlugins(Environment environment) {
    super(environment, List.of(infoOf(Netty4ModulePlugin.class), infoOf(CommonAnalysisModulePlugin.class)), false);
  }

  private static PluginInfo infoOf(Class<?> plugin) {
    return new PluginInfo(plugin.getSimpleName(), "", "1", Version.CURRENT, "25", plugin.getName(), List.of(), false);
  }
}
