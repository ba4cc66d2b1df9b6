/** `@grevy/testing/coverage`: the test coverage of processes and decisions, for `grevy coverage`. */
export { COVERAGE_VARIABLE, readCoverage } from './coverage-files.js';
export {
  coverageOf,
  partText,
  percentOf,
  shareOf,
  type CoveredFile,
  type CoveredPart,
  type PartKind,
  type Share,
} from './covered-file.js';
export { lcovOf } from './lcov.js';
