/** Checks a release against the instances that are running (ADR 304). */
import type { BoundModel, OpenLink, RunningVersion } from '@grevy/api';
import { formatKeptModel, keptModelAdvice } from '@grevy/api/migration-words';
import { BreakingChanges, readModelData, Release, type BreakingChange } from '@grevy/bpmn/data-flow';
import { messageOf } from '@grevy/protocol/message-of';
import { placeOf } from '../../model-warnings/model-place.js';
import { withAcceptance } from '../contract/acceptances.js';
import type { ReadContract } from '../contract/read-contract.js';
import type { Finding } from '../finding.js';
import { modelDataOf, type ReadModel } from '../read-models.js';
import { follow, modelsOfRelease, readBound, type Linked, type LinkedModel } from './linked-models.js';
import { OpenModels } from './open-models.js';
import { loadOpenFiles, stateOf, type RunningServer } from './running-server.js';

export interface ReleaseFinding extends Finding, Pick<RunningVersion, 'processDefinitionId' | 'version'> {
  /** The number of running instances that the finding can still affect. */
  readonly count: number;
  readonly processInstanceKey?: string;
  /** The additional steps that a migration of the affected instances needs, because of their open tasks and called instances. */
  readonly migrationAdvice?: readonly string[];
  readonly missingVariable?: string;
}

interface Checking {
  readonly release: Release;
  readonly released: readonly LinkedModel[];
  readonly server: RunningServer;
  readonly open: OpenModels;
  readonly isOwn: (processId: string) => boolean;
}

export async function checkRelease(
  files: readonly ReadModel[],
  { contract, acceptances = [] }: ReadContract,
  versions: readonly RunningVersion[],
  server: RunningServer,
): Promise<readonly ReleaseFinding[]> {
  const release = new Release(modelDataOf(files, contract));
  // Find the processes that this release removes: they were once deployed together with its processes, but are missing from it.
  // This is done only if a contract file is given. Without one, the user may be checking just a part of the application.
  const removed = versions
    .filter(({ deployedWith }) => contract && deployedWith.some((id) => release.hasProcess(id)))
    .flatMap(({ deployedWith }) => deployedWith);
  const isOwn = (id: string): boolean => release.hasProcess(id) || removed.includes(id);
  const checking = {
    release,
    released: modelsOfRelease(files),
    server,
    isOwn,
    open: new OpenModels(new Map(), contract),
  };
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
  // The versions are checked one at a time. On the server, concurrent read model queries would interrupt each other, and each
  // would have to start again on a new thread.
  for (const version of versions) findings.push(...(await check(version)));
  return findings;
}

async function checkVersion(running: RunningVersion, checking: Checking): Promise<readonly ReleaseFinding[]> {
  const { processDefinitionKey, processDefinitionId, version } = running;
  const { server, open } = checking;
  const bound = await server.modelsOf(processDefinitionKey);
  const { changes, current, next } = await changesOf(running, bound, checking);
  if (!changes.isAffected) return [];
  const findings = new Map<string, ReleaseFinding>();
  for (const group of await server.statesOf(processDefinitionKey, { paths: changes.paths })) {
    const links = group.openLinks;
    await loadOpenFiles(open.files, links, bound, server);
    const state = { ...stateOf(group), keptLinks: open.keptAgainst(current, links) };
    const advice = adviceForMigration(links, checking);
    const distinct = new Map(
      changes.of(state, open.keptAgainst(next, links)).map((change) => {
        const message = formatChange(change);
        return [`${change.by.element.id} ${message}`, { ...change, message }];
      }),
    );
    for (const [key, { kind, by, message, missingVariable }] of distinct) {
      const { elementId, label } = placeOf(by.xml);
      const {
        count = 0,
        processInstanceKey = group.processInstanceKey,
        migrationAdvice = [],
      } = findings.get(key) ?? {};
      findings.set(key, {
        kind,
        processDefinitionId,
        version,
        elementId,
        label,
        message,
        count: count + group.count,
        processInstanceKey,
        migrationAdvice: [...new Set([...migrationAdvice, ...advice])],
        ...(missingVariable !== undefined && { missingVariable }),
      });
    }
  }
  return [...findings.values()];
}

function formatChange({ link, message }: BreakingChange): string {
  return link ? `${formatKeptModel({ ...link, misfits: [message] })} ${keptModelAdvice(link)}` : message;
}

function adviceForMigration(links: readonly OpenLink[], { open, released }: Checking): readonly string[] {
  return links.flatMap((link) => {
    const files = open.files.get(link.key) ?? [];
    const isReleased = files.every(({ base64 }) => released.some((model) => model.base64 === base64));
    return isReleased ? [] : keptModelAdvice({ ...link, id: files[0]?.id ?? '' });
  });
}

async function changesOf(
  running: RunningVersion,
  bound: readonly BoundModel[],
  { release, released, server, isOwn }: Checking,
): Promise<{ readonly changes: BreakingChanges; readonly current: Linked; readonly next: Linked }> {
  const deployed = readBound(bound);
  const [current, next] = [follow(deployed), follow(deployed, released)];
  const { process, sources, usesRelease, unfollowed } = next;
  const declared = release.models.contract;
  // For a process of another application, ignore the user tasks that the contract declares. The contract identifies them only by
  // element ID, and that process may use the same IDs by coincidence.
  const contract = declared && !isOwn(process.id) ? { ...declared, userTasks: new Map() } : declared;
  const after = readModelData(sources, contract);
  const before = usesRelease ? readModelData(current.sources, contract) : after;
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
  return { changes, current, next };
}
