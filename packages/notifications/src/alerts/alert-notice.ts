/** Formats an alert event as a notice. Names and error messages come from users, so each is reduced to one line of plain text. */
import { DEFAULT_TENANT_ID } from '@grevy/protocol';
import { labelled, type Notice, oneLine } from '../channels/notice.js';
import type { AlertExporterArguments, AlertKind } from '../settings.js';
import type { AlertSubject, Condition, ErrorMessage } from './alert-source.js';
import { ALERT_TEXTS } from './alert-texts.js';
import { type AlertEvent, idOfAlertEvent } from './alert.js';

const PAGES: Readonly<Partial<Record<AlertKind, string>>> = {
  server: '/cluster',
  'inbound-connectors': '/connectors',
};

export function alertNotice(
  event: AlertEvent,
  error: ErrorMessage | undefined,
  { language, monitorUrl }: Pick<AlertExporterArguments, 'language' | 'monitorUrl'>,
): Notice {
  const {
    state,
    atMs,
    alert: { id, kind, tenantId, condition, count, repetitions },
  } = event;
  const { states, kinds, summary, manyCauses, grown, reasons, labels, openMonitor } = ALERT_TEXTS[language];
  const texts = condition ? kinds[kind] : summary;
  const subject: Partial<AlertSubject> = condition?.subject ?? {};
  const process = subject.processName || subject.processDefinitionId;
  const element = subject.elementName || subject.elementId;
  const reason = subject.reason && reasons[subject.reason];
  const errorText = (state === 'firing' ? condition?.message : undefined) ?? error?.text;
  const names = condition
    ? [process || [], subject.jobType ?? element ?? reason ?? []].flat()
    : [summary.title];
  const isFiring = state === 'firing';
  const hasGrown = isFiring && condition !== undefined && repetitions !== undefined;
  const sentence = hasGrown ? grown : (subject.causes === undefined ? texts : manyCauses)[state];
  const facts = [
    ...labelled(
      texts.counted,
      isFiring && condition?.message === undefined ? count.toLocaleString(language) : undefined,
    ),
    ...labelled(manyCauses.counted, isFiring ? subject.causes?.toLocaleString(language) : undefined),
    ...labelled(labels.process, process),
    ...labelled(labels.element, element),
    ...labelled(labels.error, errorText || subject.errorType),
    ...labelled(labels.jobType, subject.jobType),
    ...labelled(labels.reason, isFiring && kind !== 'server' ? reason : undefined),
    ...labelled(labels.missingPermission, isFiring ? subject.missingPermission : undefined),
    ...labelled(labels.deadline, subject.deadline),
    ...labelled(labels.tenant, tenantId === DEFAULT_TENANT_ID ? undefined : tenantId),
  ];
  const errorMessage = errorText && oneLine(errorText);
  return {
    id: idOfAlertEvent(event),
    type: `grevy.alert.${state}`,
    atMs,
    headline: `${states[state]}: ${[kinds[kind].title, ...names.map(oneLine)].join(' – ')}`,
    emailLines: [sentence, '', ...facts],
    chatLines: [sentence, ...facts],
    link: {
      label: openMonitor,
      url: monitorUrl + (PAGES[kind] ?? (condition ? pathOf(condition, error) : '')),
    },
    data: {
      alert: {
        id,
        kind,
        tenantId,
        isSummary: condition === undefined,
        count: isFiring ? count : 0,
        ...subject,
        errorMessage,
      },
    },
  };
}

/**
 * Returns the path of the monitor's page for an alert condition. The path filters by an incident's cause ID only if the error
 * message is known to contain no masked value, because that ID is a hash of the message.
 */
function pathOf({ tenantId, subject, search, incident }: Condition, error: ErrorMessage | undefined): string {
  const query = new URLSearchParams({
    process: subject.processDefinitionId,
    ...(tenantId !== DEFAULT_TENANT_ID && { tenant: tenantId }),
    q: incident?.causeId && error?.isMasked === false ? `${search} cause:${incident.causeId}` : search,
  });
  return `/processes?${query.toString()}`;
}
