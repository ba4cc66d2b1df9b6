/**
 * Finds what would break running instances after a new release of an application: the release no longer serves a job type,
 * message or signal that they need, or its worker throws a BPMN error that their model does not catch.
 */
import { USER_TASK_JOB_TYPE } from '../../model/job-definition.js';
import { isConnectorJob } from '../../warnings/external-needs.js';
import { throwsEvent } from '../element-data.js';
import type { Exchange, Section } from '../exchanges.js';
import { NOUNS } from '../violations/violation.js';
import type { Outlook } from './outlook.js';
import type { BreakingChange, Comparison, Hazard, Release } from './release.js';

/** Whether the application's previous release was responsible for an element's job type, message or signal. */
export type WasServed = (use: Pick<Exchange, 'by' | 'section' | 'name'>) => boolean;

export function* lostPartners({ release, after }: Comparison, wasServed: WasServed): Generator<Hazard> {
  const { all, contract, caughtErrors } = after.flow.exchanges;
  for (const exchange of all) {
    const { by, section, name, job } = exchange;
    if (name === undefined || section === 'processes' || section === 'userTasks') continue;
    const hits = (outlook: Outlook): boolean => outlook.awaits(exchange);
    // A message or signal is internal if it needs no sender or receiver in the application's code. That is so if one model
    // element throws it and another catches it, or if a job worker implements its element.
    const isInternal =
      !job &&
      (by.job !== undefined ||
        all.some(
          (other) =>
            other.section === section &&
            other.name === name &&
            !other.by.job &&
            throwsEvent(other.by) !== throwsEvent(by),
        ));
    if (!isInternal && wasServed(exchange))
      for (const lost of unserved(by, section, name, release)) yield { ...lost, hits };
    for (const [code, payload] of (job && contract.jobs.get(name)?.throws) ?? []) {
      // A worker may throw a BPMN error that the running process version does not catch. This is reported only if the new version
      // catches the error. If neither version does, a calling process may catch it, or the resulting incident may be intended.
      const isCaughtInRelease = release.models.elements.some(
        ({ process, element, texts }) =>
          process.id === after.process.id &&
          release.flow.exchanges.throws.has(element) &&
          texts.some(({ text }) => text === code),
      );
      if (caughtErrors.has(payload) || !isCaughtInRelease) continue;
      const message = `The job type '${name}' throws the error '${code}', which this version does not catch. Migrate the instances before the worker throws it.`;
      yield { kind: 'breaking-change', by, message, hits };
    }
  }
}

/**
 * Finds the open jobs whose type the application's new release no longer serves. The models alone do not show them, because a
 * migrated job keeps the type from its earlier process version.
 */
export function unservedJobs(
  { state, version: { flow, process } }: Outlook,
  release: Release,
  wasServed: WasServed,
): readonly BreakingChange[] {
  return (state.jobs ?? []).flatMap(({ type: name, elementId }) => {
    const by = flow.models.elements.find((each) => each.process === process && each.element.id === elementId);
    return by?.job?.type.kind === 'static' && wasServed({ by, section: 'jobs', name })
      ? unserved(by, 'jobs', name, release)
      : [];
  });
}

function unserved(
  by: Exchange['by'],
  section: Section,
  name: string,
  { flow: { exchanges } }: Release,
): readonly BreakingChange[] {
  if (
    name === USER_TASK_JOB_TYPE ||
    isConnectorJob(by.xml, name) ||
    by.process.inboundProperties.has(by.element.id)
  )
    return [];
  if (
    exchanges.contract[section].has(name) ||
    exchanges.all.some((use) => use.section === section && use.name === name)
  )
    return [];
  const partner = section === 'jobs' ? 'worker' : throwsEvent(by) ? 'receiver' : 'sender';
  const message = `The application no longer has the ${NOUNS.get(section)} '${name}'. Keep its ${partner} and its entry in the contract, or migrate the instances.`;
  return [{ kind: 'breaking-change', by, message }];
}
