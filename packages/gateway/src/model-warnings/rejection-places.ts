/**
 * Adds line numbers and labels to the rejection of a deployment. They are appended after the engine's reason, which must stay
 * unchanged because clients compare it with Zeebe's (ADR 185).
 */
import type { ModelProblem } from '@grevy/bpmn';
import { readEachResource, ResourceOverBudget } from '@grevy/engine/deployment';
import { problemInPlainWords } from '@grevy/api/plain-words';
import { parseXml } from '@grevy/xml';
import { MAX_REJECTION_PLACES } from '../limits.js';
import { ModelPlaces, shortened, type ModelPlace } from './model-place.js';
import type { ModelFile } from './model-warnings.js';

export const PLACES_HEADING = 'Where the errors are:';

/**
 * The options for parsing the rejected files again, to locate their errors. The gateway lacks the engine's clock and cluster
 * variables, so it may find errors that the engine did not. An error is therefore reported only if the engine's rejection
 * mentions it too.
 */
const OPTIONS = {
  evaluation: { runtime: { nowMs: 0, zone: 'UTC', random: () => 0 }, variables: () => undefined },
  allowsStraightThroughLoops: false,
};

/** Returns the rejection reason, followed by one line for each error whose location the reason does not give. */
export function withPlaces(reason: string, files: readonly ModelFile[]): string {
  const lines = [...new Set(placeLines(reason, files))];
  if (lines.length === 0) return reason;
  const omitted = lines.length - MAX_REJECTION_PLACES;
  const rest = omitted > 0 ? [`and ${omitted} more; "grevy check" lists them all.`] : [];
  const separator = reason.endsWith('\n') ? '' : '\n';
  return reason + separator + [PLACES_HEADING, ...lines.slice(0, MAX_REJECTION_PLACES), ...rest].join('\n');
}

function* placeLines(reason: string, files: readonly ModelFile[]): Generator<string> {
  const resources = files.map(({ name, content }) => ({ resourceName: name, resource: content }));
  const results = readEachResource(resources, OPTIONS);
  const namedIds = new Set(reason.match(/(?<=- Element: )\S+/g));
  for (const [index, { name, content }] of files.entries()) {
    const rejection = results[index]?.rejection;
    if (rejection === undefined || rejection instanceof ResourceOverBudget) continue;
    const isConfirmed = reason.includes(rejection.block);
    const parsed = parseXml(content);
    const places = new ModelPlaces(parsed.ok ? parsed.document : undefined);
    for (const problem of rejection.problems) {
      const place = formatPlace(name, places.of(problem));
      if (namedIds.has(problem.elementId ?? '')) yield place;
      else if (isConfirmed && !isLocatedBy(rejection.block, name, problem)) {
        yield `${place}: ${shortened(problemInPlainWords(problem.message).replace(/\s+/g, ' '))}`;
      }
    }
  }
}

/**
 * Whether the engine's rejection text already gives the location of a problem, that is, its file and line. It is always false for
 * a problem in a BPMN element, because the element's label can still be added.
 */
function isLocatedBy(block: string, resourceName: string, { elementId, line }: ModelProblem): boolean {
  const hasLine = line === undefined || block.includes(`Line=${line}:`) || block.includes(`line ${line},`);
  return elementId === undefined && hasLine && block.includes(`'${resourceName}'`);
}

function formatPlace(resourceName: string, { line, elementId, label }: ModelPlace): string {
  const element = elementId && `element '${elementId}'${label === undefined ? '' : ` ("${label}")`}`;
  const place = [line && `line ${line}`, element].filter(Boolean).join(', ');
  return `'${shortened(resourceName)}'${place && `: ${place}`}`;
}
