/** `grevy instance KEY`: what has happened in a process instance, why it waits, its variables and incidents. */
import { holdReason } from '@grevy/protocol';
import { setTimeout as delay } from 'node:timers/promises';
import type {
  ElementInstance,
  HoldPurpose,
  Incident,
  InstanceEvents,
  Items,
  ProcessInstance,
  RestartLinks,
  SearchPage,
  Variable,
  WaitState,
} from '@grevy/api';
import { withPlainEmoji } from '@grevy/api/plain-emoji';
import { isOutOfRetries } from '@grevy/api/plain-words';
import { linesOf } from '@grevy/api/error-messages';
import {
  eventsPath,
  lacksEarlierEvents,
  type WantedEvents,
  withEarlierEvents,
} from '@grevy/api/instance-events';
import { type RestClient, RestFailure } from '../../rest/rest-client.js';
import { formatError, formatReason, waitContextOf } from '../../rest/wait-state.js';
import { MAX_SHOWN_VARIABLES, WATCH_PAUSE_MS } from '../../limits.js';
import { keyArgument } from '../../terminal/key-argument.js';
import { lineWidth, printResult, type OutputOptions } from '../../terminal/output.js';
import { ScreenView } from '../../terminal/screen-view.js';
import { formatDate } from '../../terminal/format-date.js';
import { formatLines, formatName, joinLines } from '../../terminal/format-text.js';
import { tableText } from '../../terminal/table.js';
import { entityOf } from '../entity.js';
import { limitOf } from '../listing.js';
import { formatEvents } from './format-events.js';
import { formatState } from './instances.js';
import { formatNearMisses, searchMessages } from '../events/messages.js';

interface InstanceOptions extends OutputOptions {
  readonly watch?: boolean;
  readonly limit?: string;
  readonly allSteps?: boolean;
}

interface InstanceView extends Partial<RestartLinks> {
  /** Why the restarts are unknown. Their search needs every partition. */
  readonly restartsError?: string;
  readonly instance: ProcessInstance;
  readonly waitsFor: readonly WaitState[];
  readonly hold?: HoldPurpose | undefined;
  /** The variables of the instance. The JSON output also includes the variables of finished elements. */
  readonly variables: readonly Variable[];
  /** The incidents of the instance and of the instances that it has called. */
  readonly incidents: readonly Incident[];
  readonly events: InstanceEvents | Unavailable;
}

/** The error that takes the place of a part that the server cannot read, so that an outage does not hide the other parts. */
interface Unavailable {
  readonly error: string;
}

/**
 * Prints the details of a process instance, and keeps them up to date with `--watch`.
 * @param key the key of the instance, or of one of its element instances, jobs or incidents
 */
export async function instance(key: string, rest: RestClient, options: InstanceOptions): Promise<void> {
  const wanted = { limit: limitOf(options.limit), allSteps: options.allSteps === true };
  const processInstanceKey = (await entityOf(keyArgument(key), rest))?.processInstanceKey ?? key;
  if (options.watch !== true) {
    const view = await viewOf(processInstanceKey, rest, wanted);
    printResult(options, options.json === true ? '' : await formatView(view, rest), view);
    return;
  }
  const screen = new ScreenView();
  for (;;) {
    const view = await viewOf(processInstanceKey, rest, wanted);
    // With `--json`, each change is printed as one line, so that programs can follow the output.
    screen.show(options.json === true ? JSON.stringify(view) : formatLines(await formatView(view, rest)));
    if (view.instance.endDate !== null) return;
    await delay(WATCH_PAUSE_MS);
  }
}

async function viewOf(key: string, rest: RestClient, wanted: WantedEvents): Promise<InstanceView> {
  const path = `/process-instances/${key}`;
  const [instance, waiting, variables, incidents, links] = await Promise.all([
    rest.send<ProcessInstance>('GET', path),
    rest.send<Items<WaitState> & Pick<InstanceView, 'hold'>>('GET', `/grevy${path}/waiting-reasons`),
    searchVariables({ processInstanceKey: key }, rest),
    rest.send<SearchPage<Incident>>('POST', `${path}/incidents/search`, { filter: { state: 'ACTIVE' } }),
    rest.send<RestartLinks>('GET', `/grevy${path}/restart`).catch(unavailable),
  ]);
  // The events are read last, so that the events of an ended instance include its end.
  const events = await latestEvents(key, wanted, rest).catch(unavailable);
  return {
    instance,
    ...('error' in links ? { restartsError: links.error } : links),
    waitsFor: waiting.items,
    hold: waiting.hold,
    variables: variables.items,
    incidents: incidents.items,
    events,
  };
}

function unavailable(error: unknown): Unavailable {
  if (error instanceof RestFailure) return { error: error.message };
  throw error;
}

function searchVariables(filter: object, rest: RestClient): Promise<SearchPage<Variable>> {
  const page = { limit: MAX_SHOWN_VARIABLES };
  return rest.send('POST', '/variables/search', { filter, sort: [{ field: 'name' }], page });
}

/** The variables of the instance itself and of its active elements. */
async function formatVariables(key: string, rest: RestClient, width: number): Promise<string> {
  const active = await rest.send<SearchPage<ElementInstance>>('POST', '/element-instances/search', {
    filter: { processInstanceKey: key, state: 'ACTIVE' },
    page: { limit: MAX_SHOWN_VARIABLES },
  });
  const scopes = new Map(
    active.items.map((each) => [each.elementInstanceKey, `${each.elementId} ${each.elementInstanceKey}`]),
  );
  scopes.delete(key);
  const inScopes = (keys: readonly string[]) =>
    searchVariables({ processInstanceKey: key, scopeKey: { $in: keys } }, rest);
  const pages = await Promise.all([
    inScopes([key]),
    ...(scopes.size === 0 ? [] : [inScopes([...scopes.keys()])]),
  ]);
  const rows = pages.flatMap(({ items }) => items);
  const isCut = [active, ...pages].some(({ items, page }) => page.totalItems > items.length);
  // The value is the last column, because one long value would widen that column in every row.
  const table = tableText(
    [
      { title: 'VARIABLE', cell: (row) => row.name },
      { title: 'ONLY IN', cell: ({ scopeKey }) => scopes.get(scopeKey) ?? '' },
      {
        title: 'VALUE',
        cell: (row) => `${withPlainEmoji(row.value)}${row.isTruncated ? '…' : ''}`,
        canBeCut: true,
      },
    ],
    rows,
    width,
  );
  return isCut ? `${table}\nThere are too many variables or active elements to list all.` : table;
}

async function formatView(view: InstanceView, rest: RestClient): Promise<string> {
  const { instance, waitsFor, incidents, events } = view;
  const { processInstanceKey: key, parentProcessInstanceKey: parent, endDate } = instance;
  const { processDefinitionVersionTag: versionTag, businessId, tags } = instance;
  const context = await waitContextOf(waitsFor, rest);
  const width = lineWidth();
  const elsewhere = incidents.filter(({ processInstanceKey }) => processInstanceKey !== key);
  const traced = incidents.find(({ errorMessage }) => linesOf(errorMessage).length > 1);
  const remedy = incidents.every(({ errorType }) => isOutOfRetries(errorType)) ? 'retry' : 'resolve';
  const sections = [
    joinLines([
      `Process instance ${key} of ${instance.processDefinitionId}, version ${instance.processDefinitionVersion}`,
      ...(versionTag === null ? [] : [`Version tag: ${versionTag}`]),
      ...(businessId === null ? [] : [`Business id: ${businessId}`]),
      ...(tags.length === 0 ? [] : [`Tags: ${tags.join(', ')}`]),
      `State: ${formatState(instance)}`,
      ...outcomeLines(key, events),
      ...(view.hold === undefined ? [] : [holdReason(view.hold === 'EXPORT')]),
      `Started: ${formatDate(instance.startDate)}`,
      ...(endDate === null ? [] : [`Ended: ${formatDate(endDate)}`]),
      ...(parent === null ? [] : [`Called by: ${parent}`]),
      ...(view.restartedFrom ? [`Restarted from: ${view.restartedFrom}`] : []),
      ...(view.restartedAs ? [`Restarted as: ${view.restartedAs}`] : []),
    ]),
    view.restartsError === undefined ? '' : `The server cannot list the restarts: ${view.restartsError}`,
    'error' in events
      ? `The server cannot list the events: ${events.error}`
      : formatEvents(key, events, width),
    tableText(
      [
        { title: 'WAITS AT', cell: (place) => place.elementId },
        { title: 'FOR', cell: (place) => formatReason(place, context, instance) },
      ],
      waitsFor,
      Infinity,
    ),
    waitsFor.some(({ reason }) => reason.kind === 'MESSAGE') ? await nearMissesOf(key, rest) : '',
    tableText(
      [
        { title: 'INCIDENT', cell: (row) => row.incidentKey },
        { title: 'IN CALLED INSTANCE', cell: (row) => row.processInstanceKey },
        { title: 'ELEMENT', cell: (row) => row.elementId },
        { title: 'ERROR', cell: formatError },
      ],
      elsewhere,
      Infinity,
    ),
    await formatVariables(key, rest, width),
    traced === undefined ? '' : `The whole message: grevy incidents --trace key:${traced.incidentKey}`,
    instance.state === 'SUSPENDED' ? `To let it go on: grevy resume ${key}` : '',
    incidents.length === 0 ? '' : `When the cause is fixed: grevy ${remedy} ${key}`,
  ];
  return sections.filter((section) => section !== '').join('\n\n');
}

async function nearMissesOf(processInstanceKey: string, rest: RestClient): Promise<string> {
  const found = await searchMessages(rest, { processInstanceKey }).catch(unavailable);
  if ('error' in found) return `The server cannot list the messages that almost matched: ${found.error}`;
  return formatNearMisses(
    found.subscriptions.flatMap((each) => (each.closeDate === null ? each.nearMisses : [])),
  );
}

function outcomeLines(key: string, events: InstanceView['events']): readonly string[] {
  const end = ('error' in events ? [] : events.items).find(
    ({ kind, processInstanceKey }) => kind === 'INSTANCE_COMPLETED' && processInstanceKey === key,
  )?.element;
  return end === undefined || end === null || end.name === end.id ? [] : [`Outcome: ${formatName(end.name)}`];
}

async function latestEvents(key: string, wanted: WantedEvents, rest: RestClient): Promise<InstanceEvents> {
  const read = (known?: InstanceEvents) => rest.send<InstanceEvents>('GET', eventsPath(key, wanted, known));
  let events = await read();
  while (lacksEarlierEvents(events, wanted)) events = withEarlierEvents(events, await read(events));
  return events;
}
