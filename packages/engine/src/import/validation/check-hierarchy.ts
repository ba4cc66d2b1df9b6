/** Validates a hierarchy before anything of it is written. Entries are untrusted: the appliers rely on these rules (ADR 213). */
import type { InstanceEntry, Key } from '@grevy/protocol';
import type { Processing } from '../../kernel/processing.js';
import { Findings } from '../findings.js';
import { checkCompensationScopes } from './compensation-rules.js';
import { checkElements } from './element-rules.js';
import { checkEntry } from './entry-rules.js';
import { Hierarchy } from './hierarchy.js';
import { checkRest } from './rest-rules.js';

/** The validation passes. Each relies on the earlier passes, and runs only if they have not rejected the hierarchy. */
const PASSES: readonly ((hierarchy: Hierarchy) => void)[] = [
  checkElements,
  (hierarchy) => hierarchy.entries.forEach(({ type, value }) => checkEntry(hierarchy, type, value)),
  checkCompensationScopes,
  (hierarchy) => hierarchy.nodes.forEach((node) => checkRest(hierarchy, node)),
];

export function checkHierarchy(
  { state, environment }: Processing,
  rootKey: Key,
  entries: readonly InstanceEntry[],
): Findings {
  const hierarchy = new Hierarchy(state, environment, rootKey, entries, new Findings());
  for (const pass of PASSES) if (!hierarchy.findings.isRejected) pass(hierarchy);
  return hierarchy.findings;
}
