package io.camunda.process.test.impl.coverage;

import java.util.List;
import java.util.function.Consumer;

/** Accepts the settings of the extension, and builds the empty {@link CoverageCollector}. */
public interface CoverageCollectorBuilder {
  default CoverageCollectorBuilder reportDirectory(final String directory) {
    return this;
  }

  default CoverageCollectorBuilder excludeProcessDefinitionIds(final List<String> ids) {
    return this;
  }

  default CoverageCollectorBuilder excludeDecisionDefinitionIds(final List<String> ids) {
    return this;
  }

  default CoverageCollectorBuilder printStream(final Consumer<String> printer) {
    return this;
  }

  default CoverageCollector build() {
    return new CoverageCollector() {};
  }
}
