/** Lists the side effects of an instance's cancellation, and what has happened since then, for its restart (spec 30 §7.6). */
import type { Findings } from './findings.js';
import { messageOf } from './old-values.js';
import type { Cancellation, RestartFacts } from './step.js';

export function listChangesSince({ source, since, version }: RestartFacts, findings: Findings): void {
  for (const { elementId: id, jobType } of source.details.cancelListeners) {
    const message = `The cancellation ran the listener '${jobType}' of '${id}', and the restart does not undo its work.`;
    findings.differs('LISTENER_RAN', id, message);
  }
  const reused = (message: string) => findings.differs('BUSINESS_ID_REUSED', null, message);
  for (const key of since.flatMap(({ sameBusinessId }) => sameBusinessId))
    reused(`The instance ${key} has the same business ID, and ran at the same time or later.`);
  const newest = Math.max(...since.map(({ newestVersion }) => newestVersion));
  if (newest > version)
    findings.differs(
      'NEWER_VERSION',
      null,
      `Version ${newest} is deployed, but the new instance runs version ${version}.`,
    );
}

export function listMissedMessages({ since, process, findings }: Cancellation): void {
  const all = since.flatMap(({ messages }) => messages);
  for (const same of Map.groupBy(all, ({ elementId, isBuffered }) => `${elementId} ${isBuffered}`).values()) {
    const [first] = same;
    if (first === undefined) continue;
    const { elementId: id, messageName, isBuffered } = first;
    // Quote the message name only if the model of this process shows that it is static. A computed name may contain a masked
    // value. For an element of a called process the name is left out too, because that model is not available here.
    const name = messageOf(process.elementsById.get(id))?.name.kind === 'static' ? ` '${messageName}'` : '';
    const came = same.length === 1 ? `A message${name} came` : `${same.length} messages${name} came`;
    const outcome = isBuffered ? 'can still be received from the buffer' : 'must be published again';
    findings.differs('EVENTS_MISSED', id, `${came} for '${id}' after the cancellation, and ${outcome}.`);
  }
}
