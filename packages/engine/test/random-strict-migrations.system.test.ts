// The law of a strict migration: if it succeeds, the instance can still end, no step runs more often than in an instance that began
// on the target, and the jobs have the inputs that they have there. GREVY_RANDOM_RUNS sets how many edits are tried.
import assert from 'node:assert/strict';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { DEFAULT_TENANT_ID, type Key, NO_KEY } from '@grevy/protocol';
import { EngineDriver } from '@grevy/test-support/engine/engine-driver';
import { modelToXml } from '@grevy/test-support/models/model-language';
import { expect, it } from 'vitest';
import { type Block, blocksIn, modelOf, ProcessDrawing, type Roll } from './support/edited-process.js';

const RUNS = Number(process.env['GREVY_RANDOM_RUNS'] ?? 300);

/** One instance in an engine of its own, with a worker that completes its jobs in any order. */
class Case {
  readonly driver = new EngineDriver();
  /** How often each job was completed. When a loop is repeated, the jobs of its earlier round are forgotten. */
  readonly completions = new Map<string, number>();
  readonly inputs = new Map<string, unknown>();
  readonly #signals = new Set<string>();
  readonly key: Key;

  constructor(
    private readonly body: Block[],
    variables: object,
    private readonly roll: Roll,
  ) {
    this.deploy(body);
    this.key = this.driver.create('p', JSON.stringify(variables)).record.value.processInstanceKey;
  }

  get hasEnded(): boolean {
    return !this.driver.state.elementInstances.has(this.key);
  }

  deploy(body: Block[]): void {
    const resource = new TextEncoder().encode(modelToXml(modelOf(body)));
    assert.equal(this.driver.deploy([{ resourceName: 'p.bpmn', resource }]).reason, undefined);
  }

  /** Sends a signal that was not sent yet, or completes a job. Returns false if there is no job. */
  step({ repeatsLoops = false, sendsSignals = true } = {}): boolean {
    const { driver, roll } = this;
    const jobs = [...driver.state.jobs.entries()];
    if (jobs.length === 0) return false;
    const [key, { value: job }] = jobs[roll(jobs.length)];
    const block = blocksIn(this.body).find(({ id }) => id === job.elementId);
    const signalName = block?.kind === 'step' ? block.event?.id : undefined;
    if (sendsSignals && signalName !== undefined && !this.#signals.has(signalName) && roll(3) > 0) {
      this.#signals.add(signalName);
      driver.send('SIGNAL', 'BROADCAST', NO_KEY, { signalName });
      return true;
    }
    const inputs = [...driver.state.localVariables(job.elementInstanceKey)];
    this.inputs.set(job.elementId, Object.fromEntries(inputs.map(({ name, value }) => [name, value])));
    this.completions.set(job.elementId, (this.completions.get(job.elementId) ?? 0) + 1);
    const isRepeated = repeatsLoops && block.kind !== 'step' && roll(3) === 0;
    if (isRepeated) for (const { id } of blocksIn([block])) this.completions.delete(id);
    driver.send('JOB', 'COMPLETE', key, { variables: JSON.stringify({ [job.elementId]: isRepeated }) });
    return true;
  }

  finish(sendsSignals: boolean): this {
    while (this.step({ sendsSignals }));
    return this;
  }

  migrate(intent: 'CHECK' | 'MIGRATE', fields: object = {}) {
    const { driver, key } = this;
    return driver.send('PROCESS_INSTANCE_MIGRATION', intent, key, {
      processInstanceKey: intent === 'CHECK' ? NO_KEY : key,
      targetProcessDefinitionKey: driver.state.latestProcess('p', DEFAULT_TENANT_ID).value
        .processDefinitionKey,
      mapsEqualIds: true,
      reportsKeptProperties: true,
      reportsTokenConflicts: true,
      ...fields,
    });
  }
}

type Outcome = 'rejected' | 'passed' | 'refused' | 'remedied' | 'refusedWithoutHarm';

function tryEdit(roll: Roll, hasChoices: boolean): Outcome {
  const drawing = new ProcessDrawing(roll, hasChoices);
  const source = drawing.row(2);
  const target = drawing.edited(source);
  const variables = { customer: 'c', ...Object.fromEntries(drawing.ids.map((id) => [id, roll(3) > 0])) };
  const fresh = new Case(target, variables, roll).finish(false);
  assert.ok(fresh.hasEnded);
  const migrated = new Case(source, variables, roll);
  const jobCount = new Case(source, variables, roll).finish(false).completions.size;
  for (let steps = roll(Math.max(1, jobCount)); steps > 0; steps--) migrated.step({ repeatsLoops: true });
  migrated.deploy(target);
  const check = migrated.migrate('CHECK');
  if (check.reason !== undefined) return 'rejected';

  // The remedy for kept inputs is part of the strict migration.
  const recreatedJobIds = check.record.value.keptProperties.map(({ remedyElementId }) => remedyElementId);
  const { fingerprint, tokenConflicts, keptProperties } = migrated.migrate('CHECK', { recreatedJobIds })
    .record.value;
  const tokens = [...migrated.driver.state.elementInstances.entries()].map(
    ([, { value }]) => value.elementId,
  );
  const scene = `${modelOf(source)}\n\n${modelOf(target)}\n\nat ${tokens.join()}: ${JSON.stringify(tokenConflicts)}`;
  assert.deepEqual(keptProperties, [], scene);
  assert.equal(migrated.migrate('MIGRATE', { recreatedJobIds, fingerprint }).reason, undefined, scene);
  const { activateIds = [], terminateIds = [] } = tokenConflicts[0] ?? {};
  const isRemedied = activateIds.length + terminateIds.length > 0 && roll(2) === 0;
  if (isRemedied) {
    const { reason } = migrated.driver.send('PROCESS_INSTANCE_MODIFICATION', 'MODIFY', migrated.key, {
      processInstanceKey: migrated.key,
      activateInstructions: activateIds.map((elementId) => ({
        elementId,
        ancestorScopeKey: NO_KEY,
        variableInstructions: [],
        ancestorScopeKeys: [],
      })),
      terminateInstructions: terminateIds.map((elementId) => ({ elementId, elementInstanceKey: NO_KEY })),
    });
    assert.equal(reason, undefined, scene);
  }
  migrated.inputs.clear();
  const harms = harmsOf(migrated.finish(true), fresh);
  const isInSource = (id: string) => blocksIn(source).some((block) => block.id === id);
  const skipped = [...fresh.completions.keys()].filter(
    (id) => isInSource(id) && !migrated.completions.has(id),
  );

  if (tokenConflicts.length === 0 || isRemedied) {
    // With choices, the instance may have taken another path than the fresh one.
    assert.deepEqual([...harms, ...(hasChoices ? [] : skipped.map((id) => `${id} is skipped`))], [], scene);
    return isRemedied ? 'remedied' : 'passed';
  }
  if (harms.length + skipped.length > 0) return 'refused';
  assert.ok(hasChoices, `A process without choices was refused without harm.\n${scene}`);
  return 'refusedWithoutHarm';
}

/** On the path that the fresh instance has not taken, another one would run each step once. */
function harmsOf(migrated: Case, fresh: Case): string[] {
  const harms = migrated.hasEnded ? [] : ['The instance cannot end'];
  for (const [id, count] of migrated.completions)
    if (count > (fresh.completions.get(id) ?? 1)) harms.push(`${id} has run ${count} times`);
  for (const [id, inputs] of migrated.inputs) {
    const expected = fresh.inputs.get(id) ?? inputs;
    if (!isDeepStrictEqual(inputs, expected)) harms.push(`${id} has the inputs ${JSON.stringify(inputs)}`);
  }
  return harms;
}

it.for([
  ['without choices', false],
  ['with choices, loops and boundary events', true],
] as const)(
  'keeps the law in processes %s',
  { timeout: 60_000 + RUNS * 200 },
  async ([, hasChoices], { annotate }) => {
    const outcomes = { rejected: 0, passed: 0, refused: 0, remedied: 0, refusedWithoutHarm: 0 };
    await fc.assert(
      fc.property(fc.iterator(fc.noBias(fc.nat(9_999)), { minLength: Infinity }), (dice) => {
        outcomes[tryEdit((below) => dice.next().value % below, hasChoices)] += 1;
      }),
      { numRuns: RUNS, endOnFailure: true },
    );
    await annotate(JSON.stringify(outcomes));
    expect(Math.min(outcomes.passed, outcomes.refused, outcomes.remedied)).toBeGreaterThan(0);
    // The engine does not know which paths an instance has taken or will take, so a few refusals are for paths that it avoids.
    expect(outcomes.refusedWithoutHarm).toBeLessThan(outcomes.passed / 10);
  },
);
