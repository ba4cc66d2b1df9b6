/** `@grevy/testing/replay`: turns the records of a process instance into a test. The command `grevy replay` uses it. */
export { RefusedStep, type ScenarioResource } from '../scenario/scenario-engine.js';
export { UnknownInstance } from './recorded-instance.js';
export { replay, type ReplayedInstance, type ReplayOptions } from './replay.js';
export type * from './shadow-report.js';
export { ShadowRun, type RecordedHierarchy, type ShadowRunSettings } from './shadow-run.js';
export { isTimeZone } from './time-zones.js';
