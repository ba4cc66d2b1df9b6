package io.camunda.process.test.impl.coverage;

/**
 * The extension of 8.10 cannot be created without this type of the module that pom.xml leaves out.
 * It collects nothing, so the extension logs a warning and reports no coverage.
 */
public interface CoverageCollector {
  static CoverageCollectorBuilder newBuilder() {
    return new CoverageCollectorBuilder() {};
  }
}
