/** Collects all findings that `grevy check` derives from a contract (docs/reference/contract.md). */
import type { ContractFlow } from '../contract-flow.js';
import type { Exchanges } from '../exchanges.js';
import type { Mistake } from '../mistakes/mistake.js';
import { contractGaps } from './contract-gaps.js';
import { lostVariables } from './lost-variables.js';
import { unhandledOptions } from './unhandled-options.js';
import { unmetNeeds } from './unmet-needs.js';
import { listed } from './violation.js';
import { wrongReads } from './wrong-reads.js';
import { wrongResults } from './wrong-results.js';

export function* findViolations(flow: ContractFlow, exchanges: Exchanges): Generator<Mistake> {
  yield* contractGaps(flow, exchanges);
  for (const find of [wrongReads, wrongResults, unmetNeeds, unhandledOptions, lostVariables]) {
    for (const { position, without, message, ...violation } of find(flow, exchanges)) {
      // If the analysis has run out of its work budget, it has missed some writes. Stop then, because variables would wrongly be
      // reported as never written.
      if (flow.models.budget.isExhausted) return;
      const path = (position ? flow.reaching.pathTo(position, without) : [])
        .filter((element) => 'incoming' in element || element === position?.point.element)
        .map(({ id }) => id);
      if (path.length === 0) yield { ...violation, message, isCertain: true };
      else yield { ...violation, message: `${message} Path: ${listed(path, ' → ')}.`, path, isCertain: true };
    }
  }
}
