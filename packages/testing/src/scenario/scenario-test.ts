/** Generates a Vitest test from steps, in the style of docs/guides/testing.md. */
import type { ProcessInstance } from '../process/process-instance.js';
import type { AdHocDecision, SimulatedStep } from './step.js';
import type { ScenarioClusterVariable } from './scenario-engine.js';
import { call, literal, object, text, variablesCode } from './test-code.js';

export interface Scenario {
  readonly title: string;
  readonly processId: string;
  readonly startMs: number;
  readonly timeZone: string;
  /** The paths of the files to deploy, relative to the test. */
  readonly paths: readonly string[];
  /** The cluster variables to set before the deployment. */
  readonly clusterVariables?: readonly ScenarioClusterVariable[];
  readonly steps: readonly SimulatedStep[];
  /** What the test expects of the instance: `toHaveCompleted()`. */
  readonly expectations: readonly string[];
  /** The module from which the test imports the test engine. The default is `@grevy/testing`. */
  readonly importFrom?: string | undefined;
}

/** The default time to live of `engine.publish`. */
export const USUAL_TTL_MS = 60 * 60_000;
const DAY_MS = 86_400_000;

export function scenarioTest(scenario: Scenario): string {
  const { processId, paths, steps, clusterVariables = [] } = scenario;
  const name = variableName(processId);
  const lines = steps.map((step) => stepLine(step, name));
  if (!steps.some(({ kind }) => kind === 'start')) {
    lines.splice(1, 0, `const [${name}] = engine.instances(${text(processId)});`);
  }
  return testText(scenario, [...clusterVariables.map(clusterVariableLine), deployLine(paths), '', ...lines]);
}

/**
 * Returns the source code of a Vitest test that runs the given lines.
 * @param options further options of the test engine
 */
export function testText(
  scenario: Omit<Scenario, 'paths' | 'steps'>,
  lines: readonly string[],
  options: object = {},
): string {
  const { title, processId, startMs, timeZone, expectations, importFrom = '@grevy/testing' } = scenario;
  const name = variableName(processId);
  return [
    `import { TestEngine } from '${importFrom}';`,
    `import '${importFrom}/vitest';`,
    "import { expect, it } from 'vitest';",
    '',
    `it(${text(title)}, async () => {`,
    `  await using engine = await TestEngine.start(${literal({ now: new Date(startMs).toISOString(), timeZone, ...options })});`,
    ...lines.map((line) => line && `  ${line}`),
    '',
    ...expectations.map((expectation) => `  expect(${name}).${expectation};`),
    '});',
    '',
  ].join('\n');
}

/** @param names for each path, the name under which the file is deployed if that is not the name in the path */
export function deployLine(paths: readonly string[], names: readonly (string | undefined)[] = []): string {
  const files = paths.map((path, index) => {
    const [url, name] = [`new URL(${text(relativeUrl(path))}, import.meta.url)`, names[index]];
    return name === undefined ? url : `{ name: ${text(name)}, content: readFileSync(${url}) }`;
  });
  return `await engine.deploy(${files.join(', ')});`;
}

export function clusterVariableLine({ name, value, tenantId }: ScenarioClusterVariable): string {
  const options = tenantId === undefined ? '' : `, { tenantId: ${text(tenantId)} }`;
  return `await engine.setClusterVariable(${text(name)}, ${JSON.stringify(value)}${options});`;
}

export function stepLine(step: SimulatedStep, name: string): string {
  switch (step.kind) {
    case 'start':
      return `const ${name} = await engine.start(${startArguments(step)});`;
    case 'complete':
      return `await engine.jobAt(${placeOf(step)}).complete(${completeArguments(step)});`;
    case 'activateElements': {
      const options = object([
        step.isCancelRemainingInstances ? 'cancelRemainingInstances: true' : undefined,
        step.number === 1 ? undefined : `number: ${step.number}`,
      ]);
      const required = `${text(step.elementId)}, ${activations(step)}`;
      return `await engine.activateElements(${listed(required, options === '{}' ? undefined : options)});`;
    }
    case 'fail': {
      const { errorMessage, retries, retryBackOffMs } = step;
      const pause = retryBackOffMs === 0 ? undefined : `retryBackOffMs: ${retryBackOffMs}`;
      const fields = [`errorMessage: ${text(errorMessage)}`, `retries: ${retries}`, pause, field(step)];
      return `await engine.jobAt(${placeOf(step)}).fail(${object(fields)});`;
    }
    case 'throwError': {
      const { errorCode, errorMessage } = step;
      const message = errorMessage === '' ? undefined : `errorMessage: ${text(errorMessage)}`;
      const fields = [`errorCode: ${text(errorCode)}`, message, field(step)];
      return `await engine.jobAt(${placeOf(step)}).throwError(${object(fields)});`;
    }
    case 'publish': {
      const { name: messageName, correlationKey, timeToLiveMs, businessId } = step;
      const id = businessId === undefined ? undefined : `businessId: ${text(businessId)}`;
      const key = correlationKey === '' ? undefined : `correlationKey: ${text(correlationKey)}`;
      const ttl = timeToLiveMs === USUAL_TTL_MS ? undefined : `timeToLive: ${timeToLiveMs}`;
      return `await engine.publish(${text(messageName)}, ${object([key, id, field(step), ttl])});`;
    }
    case 'broadcast':
      return `await engine.broadcast(${listed(text(step.signalName), variablesOf(step))});`;
    case 'evaluateConditional':
      return `await engine.evaluateConditional(${variablesOf(step) ?? ''});`;
    case 'advance': {
      const pauses = (step.pausedSchedules ?? []).map(
        (value) => `await ${call('engine.write', { valueType: 'SCHEDULE', intent: 'PAUSE', value })};`,
      );
      return [...pauses, `await engine.advance(${durationText(step.durationMs)});`].join('\n  ');
    }
    case 'setVariables': {
      const key = `elementInstanceKey: ${name}.keyOf(${text(step.elementId)})`;
      const fields = [key, field(step) ?? 'variables: {}', step.isLocal ? 'local: true' : undefined];
      return `await engine.client.setVariables(${object(fields)});`;
    }
  }
}

function completeArguments(step: Extract<SimulatedStep, { readonly kind: 'complete' }>): string {
  const { result, as } = step;
  if (as !== undefined) return `${variablesOf(step) ?? '{}'}, { as: ${literal(as)} }`;
  if (result === undefined) return variablesOf(step) ?? '';
  const fields = [
    result.activateElements.length === 0 ? undefined : `activateElements: ${activations(result)}`,
    result.isCompletionConditionFulfilled ? 'isCompletionConditionFulfilled: true' : undefined,
    result.isCancelRemainingInstances ? 'isCancelRemainingInstances: true' : undefined,
  ];
  return `${variablesOf(step) ?? '{}'}, ${object(fields)}`;
}

function activations({ activateElements }: Pick<AdHocDecision, 'activateElements'>): string {
  return `[${activateElements.map((each) => object([`elementId: ${text(each.elementId)}`, field(each)])).join(', ')}]`;
}

function startArguments(step: Extract<SimulatedStep, { readonly kind: 'start' }>): string {
  const { processId, at = [], until = [], businessId, as } = step;
  const options = Object.entries({ at, until })
    .filter(([, elementIds]) => elementIds.length > 0)
    .map(([name, elementIds]) => `${name}: ${literal(elementIds)}`);
  if (businessId !== undefined) options.push(`businessId: ${text(businessId)}`);
  if (as !== undefined) options.push(`as: ${literal(as)}`);
  if (options.length === 0) return listed(text(processId), variablesOf(step));
  return `${text(processId)}, ${variablesOf(step) ?? '{}'}, { ${options.join(', ')} }`;
}

/** Returns expectations that describe the instance's current state. */
export function observed({ state, passed, incidents, definition }: ProcessInstance): readonly string[] {
  // Elements that the instance's current version lacks are left out, because after a migration the assertions reject their ids.
  const ids = passed
    .filter(({ elementId }) => definition.elementsById.has(elementId))
    .map(({ elementId }) => text(elementId));
  return [
    ...(ids.length === 0 ? [] : [`toHavePassed(${ids.join(', ')})`]),
    ...incidents.map(({ errorType, elementId }) => {
      return `toHaveIncident({ errorType: ${text(errorType)}, elementId: ${text(elementId)} })`;
    }),
    {
      active: 'toBeActive()',
      suspended: 'toBeSuspended()',
      completed: 'toHaveCompleted()',
      terminated: 'toHaveTerminated()',
    }[state],
  ];
}

function placeOf({ elementId, number }: { readonly elementId: string; readonly number: number }): string {
  return number === 1 ? text(elementId) : `${text(elementId)}, ${number}`;
}

function field(step: { readonly variables: string }): string | undefined {
  const variables = variablesOf(step);
  return variables === undefined ? undefined : `variables: ${variables}`;
}

function variablesOf({ variables }: { readonly variables: string }): string | undefined {
  return variablesCode(variables)?.text;
}

function listed(first: string, second: string | undefined): string {
  return second === undefined ? first : `${first}, ${second}`;
}

/** Converts a process id into a variable name, such as `orderProcess` for `order-process`. */
export function variableName(processId: string): string {
  const words = processId.split(/[^A-Za-z0-9]+/).filter((word) => word !== '');
  const joined = words
    .map(
      (word, index) =>
        (index === 0 ? word.slice(0, 1).toLowerCase() : word.slice(0, 1).toUpperCase()) + word.slice(1),
    )
    .join('');
  return /^[a-z]\w*$/.test(joined) && !TAKEN_NAMES.has(joined) ? joined : 'instance';
}

/** The names that a generated variable cannot have: the test's own identifiers, and reserved words. */
const TAKEN_NAMES: ReadonlySet<string> = new Set(
  (
    'engine expect it await break case catch class const continue debugger default delete do else enum export extends false ' +
    'finally for function if implements import in instanceof interface let new null package private protected public return ' +
    'static super switch this throw true try typeof using var void while with yield'
  ).split(' '),
);

function relativeUrl(path: string): string {
  const url = path.split(/[\\/]/).map(encodeURIComponent).join('/');
  return /^\.{0,2}\//.test(path) ? url : `./${url}`;
}

/** Formats a duration as source code, such as `'P3DT4H'`, or as milliseconds if it has a fraction of a second. */
function durationText(durationMs: number): string {
  if (durationMs % 1_000 !== 0) return String(durationMs);
  const days = Math.floor(durationMs / DAY_MS);
  const seconds = (durationMs % DAY_MS) / 1_000;
  const parts = [
    [Math.floor(seconds / 3_600), 'H'],
    [Math.floor(seconds / 60) % 60, 'M'],
    [seconds % 60, 'S'],
  ] as const;
  const time = parts.map(([count, unit]) => (count === 0 ? '' : `${count}${unit}`)).join('');
  if (days === 0 && time === '') return `'PT0S'`;
  return `'P${days === 0 ? '' : `${days}D`}${time === '' ? '' : `T${time}`}'`;
}
