// The golden transcripts of the engine, played through the public API: a test engine is the engine of the server.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, it } from 'vitest';
import { START_TIME } from '@grevy/test-support/engine/engine-driver';
import {
  limitsOf,
  parseTranscript,
  partitionCountOf,
  type Transcript,
  type TranscriptStep,
} from '@grevy/test-support/transcripts/transcript';
import { recordLine } from '@grevy/test-support/transcripts/transcript-lines';
import { TestEngine } from '../src/index.js';
import { isWritten, play, write } from './support/transcript-steps.js';

const root = fileURLToPath(new URL('../../engine/test/transcripts/', import.meta.url));
const transcripts = readdirSync(root, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.transcript'))
  .sort()
  .map(
    (name) =>
      [name.replace('.transcript', ''), parseTranscript(readFileSync(join(root, name), 'utf8'))] as const,
  );

/**
 * In these transcripts time passes without a look at what is due, as for a server that is down: timers are missed, or tried again
 * although they were refused.
 */
const WITHOUT_SERVER: ReadonlySet<string> = new Set([
  'commands/job-fail-without-retries',
  'commands/job-time-out',
  'commands/job-time-out-not-due',
  'commands/resource-deletion/two-partitions-start-timers',
  'commands/timer-not-active',
  'elements/boundary-event/scope-interrupted',
  'elements/boundary-event/timer-cycle-missed',
  'elements/event-sub-process/nested',
  'elements/start-event/timer-cron',
  'elements/start-event/timer-cycle-repetitions',
]);

/** What is due when it comes up happens with the step itself in a test engine, and in the transcripts with the next one. */
const DUE_AT_ONCE: ReadonlySet<string> = new Set([
  'commands/process-instance-suspension/migration',
  'commands/process-instance-suspension/timers',
  'elements/intermediate-catch-event/timer-date',
  'elements/start-event/timer-cron-never',
]);

/**
 * Commands between partitions that get lost, repeated or reordered show what a cluster does before feature level 2, and a
 * test engine has no such past. Its clock is virtual, so it has no CLOCK records either.
 */
const NOT_IN_A_TEST_ENGINE = /^(lose|reverse|repeat-|deploy-of-8\.3|send CLOCK)/;
/** The client has no calls for these steps of native user tasks, which the tests of `engine.userTasks` cover, and it is no user. */
const WITHOUT_CALL = /^(task|listener|as) /;
/** Lease tokens are random in a test engine; job-features.test.ts covers them. */
const WITH_LEASE = / lease=true/;
/** These play the gateway's part too, which in a test engine resolves the secrets; job-features.test.ts covers that. */
const WITH_SECRETS = /^commands\/job-secret-/;
/** In a test engine, the gateway polls for the stream when a job comes back; job-policies.test.ts covers that. */
const WITH_RETURNING_JOBS = 'commands/job-stream';
const EMPTY_ACTIVATION = /^E JOB_BATCH ACTIVATED .* jobKeys=\[\]/;
const playable = transcripts.filter(
  ([name, { steps }]) =>
    !WITH_SECRETS.test(name) &&
    name !== WITH_RETURNING_JOBS &&
    !steps.some(
      ({ command }) =>
        NOT_IN_A_TEST_ENGINE.test(command) || WITHOUT_CALL.test(command) || WITH_LEASE.test(command),
    ),
);

it.each(playable)('%s', async (name, transcript) => {
  const { maxCommandsInBatch, maxBatchBytes, maxCallDepth } = limitsOf(transcript);
  const tenants = tenantsOf(transcript);
  const partitions = partitionCountOf(transcript);
  await using engine = await TestEngine.start({
    now: START_TIME,
    timeZone: 'UTC',
    partitions,
    settings: {
      messageExpiryPeriodMs: 60_000,
      ...(maxCommandsInBatch === undefined ? {} : { maxCommandsInBatch }),
      ...(maxBatchBytes === undefined ? {} : { maxMessageSizeBytes: maxBatchBytes }),
      ...(maxCallDepth === undefined ? {} : { maxProcessDepth: maxCallDepth }),
    },
    ...(tenants.length === 0 ? {} : { tenants }),
  });
  const steps = DUE_AT_ONCE.has(name) ? joined(transcript.steps) : transcript.steps;
  for (const { command, golden } of steps) {
    const before = engine.records.length;
    const isDown = WITHOUT_SERVER.has(name) && command.startsWith('advance');
    if (isDown) engine.pause();
    for (const each of command.split('\n')) await play(engine, transcript, each);
    if (isDown) await engine.resume();
    // A gateway writes no activation that would be empty, but the later keys of the transcript count it.
    if (engine.records.length === before && golden.some((line) => EMPTY_ACTIVATION.test(line)))
      await write(engine, 'activate', command.split(' ').slice(1), 1);
    const lines = engine.records
      .slice(before)
      .map((record) => (partitions === 1 ? '' : `P${record.partitionId} `) + recordLine(record));
    const isCall = !isWritten(transcript, command) && CALL.test(command);
    const expected = effectsOf(isCall, golden);
    const effects = effectsOf(isCall, lines);
    expect(effects, command).toEqual(expected);
  }
});

/** Steps between which time passes, as one. */
function joined(steps: Transcript['steps']): Transcript['steps'] {
  const all: TranscriptStep[] = [];
  for (const step of steps) {
    const previous = /^advance (0|1ms)/.test(step.command) ? all.pop() : undefined;
    if (previous === undefined) all.push(step);
    else
      all.push({
        command: `${previous.command}\n${step.command}`,
        golden: [...previous.golden, ...step.golden],
      });
  }
  return all;
}

/** Steps that are calls of a client. */
const CALL = /^(?!advance|resume|release|deliver)/;

/**
 * What the engine has made of a step. The command of a client is left out: a gateway fills in more fields than the engine's own
 * driver does, and clients get answers in another form.
 */
function effectsOf(isCall: boolean, lines: readonly string[]): readonly string[] {
  const records = lines.filter((line) => /^(P\d+ )?[CER] /.test(line)).map(withoutOrder);
  return isCall ? records.slice(1) : records;
}

const OF_THE_GATEWAY: ReadonlySet<string> = new Set(['processDefinitionKey=0', 'decisionKey=0', '<default>']);
/** A gateway asks for these with every poll. */
const BESIDE_POLLED_JOBS =
  / ((fetchesBusinessIds|reportsDrained|isDrained)=true|lastAttempts=ALONE|(businessIds|rootProcessInstanceKeys)=\[[^\]]*\])/g;

/** What was on a log has its fields in another order than what never was. */
function withoutOrder(line: string): string {
  const [, head = '', rest = ''] = /^((?:P\d+ )?\S+ \S+ \S+)(.*)$/.exec(line) ?? [];
  const fields = rest
    .replace(BESIDE_POLLED_JOBS, '')
    .split(/[\s{}[\],]+/)
    .filter((field) => field !== '' && !OF_THE_GATEWAY.has(field));
  return [head, ...fields.sort()].join(' ');
}

/** All tenants that a transcript names. */
function tenantsOf({ steps }: Transcript): readonly string[] {
  const named = steps.flatMap(({ command }) =>
    [...command.matchAll(/\btenants?[=:](\S+)|"tenantId":"([^"]+)"/g)].flatMap(([, list, one]) =>
      (list ?? one ?? '').split(','),
    ),
  );
  return [...new Set(named)];
}
