/** The lists of oracles that check scenarios, in the order in which they run. */
import type { CreateOracle } from '../oracle.js';
import { accessOracle } from './access/access-oracle.js';
import { actorsOracle } from './actors.js';
import { caughtErrorsOracle } from './caught-errors.js';
import { previewsOracle } from './corrections/previews.js';
import { rightFromTheStartOracle } from './corrections/right-from-the-start.js';
import { deadEndsOracle } from './dead-ends.js';
import { errorsOracle } from './errors.js';
import { jobActivationsOracle } from './job-activations.js';
import { jobPoliciesOracle } from './job-policies.js';
import { unchangedModelsOracle } from './moves/unchanged-models.js';
import { workOnceOracle } from './moves/work-once.js';
import { problemsOracle } from './problems.js';
import { repeatedStartsOracle } from './repeated-starts.js';
import { replayOracle } from './replay.js';
import { searchesOracle } from './searches/searches-oracle.js';
import { secretsOracle } from './secrets.js';
import { sizesOracle } from './sizes.js';
import { startTimersOracle } from './start-timers.js';
import { stuckInstancesOracle } from './stuck-instances.js';
import { eachStepOnceOracle } from './suspended-loops/each-step-once.js';
import { suspensionOracle } from './suspension.js';
import { partitionsOracle } from './twins/partitions.js';
import { repetitionsOracle } from './twins/repetitions.js';

export const SINGLE_RUN_ORACLES: readonly CreateOracle[] = [
  // This oracle runs first, because an internal error is the likely cause of whatever the other oracles would report.
  errorsOracle,
  replayOracle,
  accessOracle,
  actorsOracle,
  caughtErrorsOracle,
  jobActivationsOracle,
  jobPoliciesOracle,
  previewsOracle,
  secretsOracle,
  startTimersOracle,
  suspensionOracle,
  // These oracles must run before the dead-end oracle, which cancels all instances.
  problemsOracle,
  stuckInstancesOracle,
  unchangedModelsOracle,
  deadEndsOracle,
  // This oracle sends each start request again. It runs after the dead-end oracle has cancelled all instances, so that it also
  // covers the starts of instances that have ended.
  repeatedStartsOracle,
  searchesOracle,
];

export const ORACLES: readonly CreateOracle[] = [
  ...SINGLE_RUN_ORACLES,
  partitionsOracle,
  repetitionsOracle,
  rightFromTheStartOracle,
  eachStepOnceOracle,
  workOnceOracle,
];

/**
 * The oracles for scenarios that export the instances and import them into another installation. The expensive oracles are left
 * out. The dead-end oracle cancels the instances in both installations.
 */
export const ROUND_TRIP_ORACLES: readonly CreateOracle[] = [errorsOracle, deadEndsOracle];

/** The oracles for a run that tests the message size or the loop budget. The other oracles expect that no limit is reached. */
export const SIZE_ORACLES: readonly CreateOracle[] = [sizesOracle, replayOracle, deadEndsOracle];
