/** Finds the problems of the whole cluster. The REST API, the alerts and the metrics all start from this result (ADR 301). */
import { type Access, FULL_ACCESS, partitionsInUse, type ProblemKind } from '@grevy/protocol';
import { messageOf } from '@grevy/protocol/message-of';
import type { Queries } from '@grevy/read-model';
import { MAX_PROBLEM_GROUPS, MAX_PROBLEM_LAG_MS } from '../limits.js';
import { BANNED_INSTANCES } from './kinds/banned-instances.js';
import { DEADLINES } from './kinds/deadlines.js';
import { DEADLOCKS } from './kinds/deadlocks.js';
import { FAILING_JOBS } from './kinds/failing-jobs.js';
import { FAST_LOOPS } from './kinds/fast-loops.js';
import { GROWING_BACKLOGS } from './kinds/growing-backlogs.js';
import { INBOUND_CONNECTORS } from './kinds/inbound-connectors.js';
import { INCIDENTS } from './kinds/incidents.js';
import { SERVER } from './kinds/server.js';
import { STOPPED_LOOPS } from './kinds/stopped-loops.js';
import { STOPPED_SCHEDULES } from './kinds/stopped-schedules.js';
import { UNREACHABLE_TASKS } from './kinds/unreachable-tasks.js';
import { UNSERVED_JOBS } from './kinds/unserved-jobs.js';
import type { CheckContext, Finding, ProblemCheck, ProblemSources } from './problem-check.js';

const CHECKS: Readonly<Record<ProblemKind, ProblemCheck>> = {
  incidents: INCIDENTS,
  'failing-jobs': FAILING_JOBS,
  'unserved-jobs': UNSERVED_JOBS,
  'growing-backlogs': GROWING_BACKLOGS,
  'stopped-loops': STOPPED_LOOPS,
  'fast-loops': FAST_LOOPS,
  deadlocks: DEADLOCKS,
  deadlines: DEADLINES,
  'unreachable-tasks': UNREACHABLE_TASKS,
  'banned-instances': BANNED_INSTANCES,
  'stopped-schedules': STOPPED_SCHEDULES,
  'inbound-connectors': INBOUND_CONNECTORS,
  server: SERVER,
};

export interface CheckedKind {
  readonly kind: ProblemKind;
  readonly findings: readonly Finding[];
  /** Why there may be further problems; undefined if the findings are complete. */
  readonly unchecked: string | undefined;
}

/**
 * Runs the check for each kind of problem. It never rejects: if a check fails, its kind is reported as unchecked.
 * @param sender the caller under whose name the queries are scheduled, unless their results are cached for all callers
 */
export async function checkProblems(
  sources: ProblemSources,
  kinds: readonly ProblemKind[],
  sender?: Access['sender'],
): Promise<readonly CheckedKind[]> {
  const { readModel, clock } = sources;
  const nowMs = clock.now();
  let lagging: Promise<string | undefined> | undefined;
  const results = new Map<string, Promise<unknown>>();
  const checks = new Map<ProblemKind, Promise<CheckedKind>>();
  const findingsOf = async (kind: ProblemKind) => (await checks.get(kind))?.findings ?? [];
  const checkKind = async (kind: ProblemKind): Promise<CheckedKind> => {
    const { toleratesLag = false, needsNoReadModel = false, find } = CHECKS[kind];
    const lag = needsNoReadModel ? undefined : await (lagging ??= lagOf(sources).catch(messageOf));
    if (lag !== undefined && !toleratesLag) return { kind, findings: [], unchecked: lag };
    let unchecked = lag;
    const ask: CheckContext['ask'] = async (name, fields) => {
      const query = { ...fields, limit: MAX_PROBLEM_GROUPS } as Queries[typeof name]['query'];
      // Query results are cached, so that all kinds of problems that share a query see the same result.
      const id = name + JSON.stringify(fields);
      if (!results.has(id))
        results.set(
          id,
          readModel.ask(name, query, 'isPeriodic' in fields ? FULL_ACCESS : { ...FULL_ACCESS, sender }),
        );
      const groups = (await results.get(id)) as Queries[typeof name]['result'];
      if (groups.length >= MAX_PROBLEM_GROUPS)
        unchecked = `There are ${MAX_PROBLEM_GROUPS} causes or more (MAX_PROBLEM_GROUPS).`;
      return groups;
    };
    const findings = await find({ ...sources, nowMs, kinds, ask, findingsOf }).catch((error: unknown) => {
      unchecked ??= messageOf(error);
      return [];
    });
    return { kind, findings, unchecked };
  };
  for (const kind of kinds) checks.set(kind, checkKind(kind));
  return Promise.all(checks.values());
}

/** Returns the reason why the read model does not show the current state, or undefined if it does. */
async function lagOf({ readModel, bus, state }: ProblemSources): Promise<string | undefined> {
  const topology = bus.topology();
  if (topology === undefined) return 'No broker is reachable.';
  const led = (await state.partitions()).filter(({ health }) => health !== 'DEAD');
  const down = partitionsInUse(topology).find((id) => led.every(({ partitionId }) => partitionId !== id));
  if (down !== undefined) return `Partition ${down} has no leader at present.`;
  const reached = await Promise.all(
    led.map(({ partitionId, position }) => readModel.reached(partitionId, position, MAX_PROBLEM_LAG_MS)),
  );
  return reached.every(Boolean) ? undefined : 'The read model has not caught up in time.';
}

/**
 * Removes the findings that are uncertain, so that lists and metrics do not show them. If there were any, the kind of problem is
 * marked as unchecked.
 */
export function withoutDoubts({ kind, findings, unchecked }: CheckedKind): CheckedKind {
  return {
    kind,
    findings: findings.filter(({ doubt }) => doubt === undefined),
    unchecked: unchecked ?? findings.find(({ doubt }) => doubt !== undefined)?.doubt,
  };
}
