/** The warnings of a deployment, and how they travel in the trailers of a gRPC call (ADR 185). */
import { tryParseJson } from './try-parse-json.js';

/** A warning about a part of a deployed file that the engine does not execute. */
export interface ModelWarning {
  readonly resourceName: string;
  /** The BPMN element or the decision; absent if the warning is about the whole file. */
  readonly elementId?: string;
  readonly line?: number;
  /** A complete sentence that names the file and the element, and says what the engine does instead. */
  readonly message: string;
}

/** The fields that a deployment response has in addition to its protobuf message. Both are absent if there are no warnings. */
export interface DeploymentWarnings {
  readonly warnings?: readonly ModelWarning[];
  /** How many further warnings did not fit into the trailers. */
  readonly omittedWarnings?: number;
}

/** The gRPC trailer that carries the warnings as a JSON list in printable ASCII. */
const WARNINGS_TRAILER = 'grevy-warnings';
const OMITTED_TRAILER = 'grevy-warnings-omitted';

/** Builds the trailers with as many warnings as fit into `maxBytes`, and with the number of omitted warnings. */
export function warningTrailers(warnings: readonly ModelWarning[], maxBytes: number): Record<string, string> {
  const items: string[] = [];
  let bytes = '['.length;
  for (const warning of warnings) {
    const item = asciiJson(warning);
    bytes += item.length + 1;
    if (bytes > maxBytes) break;
    items.push(item);
  }
  const omitted = warnings.length - items.length;
  return {
    [WARNINGS_TRAILER]: `[${items.join(',')}]`,
    ...(omitted === 0 ? {} : { [OMITTED_TRAILER]: String(omitted) }),
  };
}

/** Reads the warnings from gRPC trailers. Malformed trailers are ignored, because the deployment itself has succeeded. */
export function warningsOfTrailers(
  trailers: Readonly<Record<string, string | undefined>>,
): DeploymentWarnings {
  const text = trailers[WARNINGS_TRAILER];
  if (text === undefined) return {};
  const warnings = tryParseJson(text);
  if (!Array.isArray(warnings)) return {};
  const omittedWarnings = Number(trailers[OMITTED_TRAILER] ?? 0);
  return {
    warnings: warnings as readonly ModelWarning[],
    ...(omittedWarnings > 0 ? { omittedWarnings } : {}),
  };
}

/** Returns the warnings of a response from a gateway in the same process, which needs no trailers. */
export function warningsOfAnswer(answer: object): DeploymentWarnings {
  const { warnings }: DeploymentWarnings = answer;
  return warnings === undefined ? {} : { warnings };
}

function asciiJson(value: unknown): string {
  return JSON.stringify(value).replace(
    /[^\x20-\x7e]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
}
