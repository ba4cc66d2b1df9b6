/** Checks a release against the instances that are running (ADR 315). */
import type { RunningVersion } from '@grevy/api';
import { BreakingChanges, readModelData, Release } from '@grevy/bpmn/data-flow';
import { messageOf } from '@grevy/protocol/message-of';
import { placeOf } from '../../model-warnings/model-place.js';
import { withAcceptance } from '../contract/acceptances.js';
import type { ReadContract } from '../contract/read-contract.js';
import type { Finding } from '../finding.js';
import { modelDataOf, type ReadModel } from '../read-models.js';
import { follow, modelsOfRelease, readBound, type LinkedModel } from './linked-models.js';
import { stateOf, type RunningServer } from './running-server.js';

export interface ReleaseFinding extends Finding, Pick<RunningVersion, 'processDefinitionId' | 'version'> {
  /** The instances that can still meet it. */
  readonly count: number;
  readonly processInstanceKey?: string;
}

interface Checking {
  readonly release: Release;
  readonly released: readonly LinkedModel[];
  readonly server: RunningServer;
  readonly isOwn: (processId: string) => boolean;
}

export async function checkRelease(
  files: readonly ReadModel[],
  { contract, acceptances = [] }: ReadContract,
  versions: readonly RunningVersion[],
  server: RunningServer,
): Promise<readonly ReleaseFinding[]> {
  const release = new Release(modelDataOf(files, contract));
  // Without a contract, a process that is left out may only be missing from this one call.
  const removed = versions
    .filter(({ deployedWith }) => contract && deployedWith.some((id) => release.hasProcess(id)))
    .flatMap(({ deployedWith }) => deployedWith);
  const isOwn = (id: string): boolean => release.hasProcess(id) || removed.includes(id);
  const checking = { release, released: modelsOfRelease(files), server, isOwn };
  const check = (running: RunningVersion): Promise<readonly ReleaseFinding[]> =>
    checkVersion(running, checking).then(
      (found) => found.map((finding) => withAcceptance(finding, acceptances)),
      (error: unknown) => {
        const { processDefinitionId, version, instances: count } = running;
        return [
          {
            kind: 'unchecked',
            processDefinitionId,
            version,
            count,
            message: `This version was not checked. ${messageOf(error)}`,
          },
        ];
      },
    );
  const findings: ReleaseFinding[] = [];
  // Concurrent queries would interrupt each other on the server, and start again on a new thread.
  for (const version of versions) findings.push(...(await check(version)));
  return findings;
}

async function checkVersion(running: RunningVersion, checking: Checking): Promise<readonly ReleaseFinding[]> {
  const { processDefinitionKey, processDefinitionId, version } = running;
  const changes = await changesOf(running, checking);
  if (!changes.isAffected) return [];
  const findings = new Map<string, ReleaseFinding>();
  for (const group of await checking.server.statesOf(processDefinitionKey, { paths: changes.paths })) {
    const distinct = new Map(
      changes.of(stateOf(group)).map((each) => [`${each.by.element.id} ${each.message}`, each]),
    );
    for (const [key, { kind, by, message }] of distinct) {
      const { elementId, label } = placeOf(by.xml);
      const { count = 0, processInstanceKey = group.processInstanceKey } = findings.get(key) ?? {};
      findings.set(key, {
        kind,
        processDefinitionId,
        version,
        elementId,
        label,
        message,
        count: count + group.count,
        processInstanceKey,
      });
    }
  }
  return [...findings.values()];
}

async function changesOf(
  running: RunningVersion,
  { release, released, server, isOwn }: Checking,
): Promise<BreakingChanges> {
  const deployed = readBound(await server.modelsOf(running.processDefinitionKey));
  const { process, sources, usesRelease, unfollowed } = follow(deployed, released);
  const declared = release.models.contract;
  // Another application may give one of its user tasks the same ID.
  const contract = declared && !isOwn(process.id) ? { ...declared, userTasks: new Map() } : declared;
  const after = readModelData(sources, contract);
  const before = usesRelease ? readModelData(follow(deployed).sources, contract) : after;
  const latest =
    contract || !isOwn(process.id)
      ? undefined
      : readBound(await server.modelsOf(running.latestProcessDefinitionKey));
  const changes = new BreakingChanges(release, {
    process,
    before,
    after,
    isOwn,
    latest: latest && readModelData(follow(latest).sources),
    unfollowed: unfollowed.filter(
      ({ processId, isExpression }) =>
        !isExpression || isOwn(processId) || release.models.processes.length === 0,
    ),
  });
  if ([release.models, before, after].some(({ budget }) => budget.isExhausted))
    throw new Error('The models are too large for the data-flow analysis.');
  return changes;
}
