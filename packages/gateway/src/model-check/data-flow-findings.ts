/** The mistakes that the data-flow analysis finds, by file. */
import { findMistakes, type Contract, type Place } from '@grevy/bpmn/data-flow';
import { MAX_MODEL_WARNINGS } from '../limits.js';
import { placeOfField } from '../model-warnings/form-warnings.js';
import { placeOf, shortened, type ModelPlace } from '../model-warnings/model-place.js';
import type { Finding } from './finding.js';
import { modelDataOf, type ReadModel } from './read-models.js';

export function dataFlowFindings(
  models: readonly ReadModel[],
  contract: Contract | undefined,
): ReadonlyMap<string, readonly Finding[]> {
  const data = modelDataOf(models, contract);
  const findings = new Map<string, Finding[]>(models.map(({ path }) => [path, []]));
  if (contract !== undefined) findings.set(contract.file, []);
  const forms = new Map(
    models.flatMap(({ path, resource, content }) =>
      resource?.kind === 'form' ? [[path, new TextDecoder().decode(content)]] : [],
    ),
  );
  // Certain and suspected mistakes have separate limits, so that suspected ones cannot crowd out certain ones.
  const counts = { certain: 0, suspected: 0 };
  for (const { kind, place, message, path, isCertain = false, isUnproven } of findMistakes(data)) {
    if (counts[isCertain ? 'certain' : 'suspected']++ >= MAX_MODEL_WARNINGS) continue;
    findings.get(place.file)?.push({
      ...modelPlaceOf(place, forms.get(place.file)),
      kind,
      // Do not truncate this message, because it suggests a condition that is useless if incomplete. Its length is limited
      // elsewhere.
      message: kind === 'overlapping-conditions' ? message : shortened(message),
      ...(path && { path }),
      ...(isUnproven && { unproven: true }),
      ...(!isCertain && { suspected: true }),
    });
  }
  if (data.budget.isExhausted || Math.max(counts.certain, counts.suspected) > MAX_MODEL_WARNINGS) {
    const message =
      'The data-flow analysis has reached a limit, so the files may have more mistakes than are listed. Check fewer files at a time.';
    findings
      .get(models[0]?.path ?? '')
      ?.push({ kind: 'incomplete', message, ...(!contract && { suspected: true }) });
  }
  return findings;
}

/**
 * Converts a place from the data-flow analysis into the place of a finding. A field of an embedded form gets the line of that
 * form.
 */
function modelPlaceOf({ xml, field, line }: Place, json = ''): ModelPlace {
  if (field === undefined) return xml === undefined ? { line } : placeOf(xml);
  const name = field.id ?? (field.binding.join('.') || field.type);
  return { line: xml?.line, ...placeOfField(field, name, json) };
}
