/** @grevy/engine/deployment: reads and checks the files of a deployment without an engine (ADR 185). */
export { ResourceOverBudget, type DeployedResource } from './commands/deployment/deployed-resource.js';
export { targetsIn } from './commands/deployment/deployment-bindings.js';
export type { ReadLimits } from './commands/deployment/read-budget.js';
export { readEachResource, rejectionReasonOf, type ReadFile } from './commands/deployment/read-resources.js';
