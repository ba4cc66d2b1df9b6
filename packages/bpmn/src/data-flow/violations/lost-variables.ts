/**
 * Finds variables that are written but never read, probably because their name is misspelled. The check for missing variables
 * cannot find such a typo if the correctly spelled variable is optional or already has a value.
 */
import type { ContractFlow } from '../contract-flow.js';
import type { ElementData } from '../element-data.js';
import type { Exchanges } from '../exchanges.js';
import { followers } from '../followers.js';
import { differInStyle, similarNames } from '../mistakes/similar-names.js';
import type { Write } from '../variable.js';
import type { Violation } from './violation.js';

/** The task list shows this variable as the display name of the process instance. */
const DISPLAY_NAME = 'taskContextDisplayName';

export function* lostVariables(flow: ContractFlow, { all, byElement }: Exchanges): Generator<Violation> {
  const used = new Set([
    DISPLAY_NAME,
    ...flow.reads.flatMap(({ read }) =>
      read.kind === 'variable' && read.value?.presence !== 'missing' ? read.name : [],
    ),
    ...all.flatMap(({ supplies, receives }) =>
      [supplies, receives].flatMap((each) => [...(each?.fields.keys() ?? [])]),
    ),
  ]);
  for (const [name, writes] of flow.writes) {
    for (const write of used.has(name) ? [] : writes) {
      const { by, source, point } = write;
      // A worker may read any variable if the contract does not declare its job's inputs, as is the case for a connector. So the
      // variables that the input mappings of such a task write count as read.
      const hasReader =
        point.stage === 'input' && byElement.get(by)?.some(({ job, supplies }) => job && !supplies);
      const evidence = hasReader === true ? undefined : evidenceOf(name, write, used, flow);
      if (evidence === undefined) continue;
      const message = `This element writes the variable '${name}', which no model and no worker reads. ${evidence}`;
      yield { kind: 'unused-variable', place: { file: by.file, xml: source?.xml ?? by.xml }, message };
    }
  }
}

/**
 * Returns a hint if there is evidence that an unread variable is a mistake. Being unread is not enough, because it may be a
 * result of the process.
 */
function evidenceOf(
  name: string,
  { by, source, point }: Write,
  used: ReadonlySet<string>,
  flow: ContractFlow,
): string | undefined {
  const meant = similarNames(name, used).find(
    (other) => other.name === DISPLAY_NAME || (other.isTypo && !differInStyle(name, other.name)),
  );
  if (meant !== undefined) return `Did you mean '${meant.name}'?`;
  const copied = source?.feel?.trim() ?? '';
  if (point.stage === 'input' && copied === 'null' && flow.writes.get(name)?.length === 1)
    return 'Nothing else writes it, so the mapping resets nothing.';
  const [, counter] = /^(\p{L}\w*)\s*[+-]\s*1$/u.exec(copied) ?? [];
  if (counter !== undefined && isStuckInLoop(counter, by, flow))
    return `The loop never changes '${counter}'.`;
  const isEdited = point.stage === 'output' && by.form?.submitted('partial').has(copied) === true;
  if (!isEdited || by.assignments.some(({ variable }) => variable === copied)) return undefined;
  if (flow.valueAt(copied, flow.positionOf(by, 'entry')).presence === 'missing') return undefined;
  return `The form edits '${copied}', but the process keeps its old value.`;
}

function isStuckInLoop(counter: string, { element, process }: ElementData, flow: ContractFlow): boolean {
  if (!('outgoing' in element) || !flow.models.budget.spend(process.elementsById.size)) return false;
  const later: ReadonlySet<unknown> = followers([element]);
  return later.has(element) && flow.writes.get(counter)?.every(({ by }) => !later.has(by.element)) === true;
}
