/**
 * Handles the commands that begin or abort an import (BEGIN, ABORT), and those that put the server on hold for an export or end
 * that hold (HOLD, LIFT). See spec 37 §4.
 */
import {
  type CommandIntentOf,
  type EventIntentOf,
  IMPORT_KEY_GAP,
  type ImportValue,
  keyToText,
  MAX_KEY_COUNTER,
  NO_KEY,
} from '@grevy/protocol';
import { currentPartitionCount, readyPartitionCount } from '../../behaviours/partitions/partitions.js';
import { UNTOUCHED_TABLES } from '../../import/table-rules.js';
import type { Processing } from '../../kernel/processing.js';
import type { ImportStatus } from '../../state/imports.js';
import { distributeImport, holdStep, importValue, type HoldStep } from './steps.js';

const RUNNING: Readonly<Record<ImportStatus['hold'], string>> = {
  NONE: 'the server is not on hold',
  IMPORT: 'an import is running',
  RELEASING: 'an import is being released',
  EXPORT: 'the server is on hold for an export',
};

export const beginImport = holdStep('begin an import', {
  check(processing, { bundleId, highestCounter }) {
    const { imports, tables } = processing.state;
    const { status } = imports;
    if (status.hold === 'IMPORT') {
      const isSame = status.bundleId === bundleId && status.highestCounter === highestCounter;
      return isSame
        ? 'done'
        : { violation: `the import of another bundle, '${status.bundleId}', is running` };
    }
    if (bundleId === '') return { violation: 'the bundle has no id' };
    if (highestCounter < 0 || highestCounter + 2 * IMPORT_KEY_GAP > MAX_KEY_COUNTER)
      return { violation: 'the keys of the source leave no room for new ones' };
    const violation = obstacleOf(processing);
    if (violation !== undefined || tables.areEmptyExcept(UNTOUCHED_TABLES)) return violation;
    return {
      violation: 'the server has, or has had, definitions, instances or messages. Import into a new server',
    };
  },
  start(processing, value) {
    raiseKeys(processing, value);
    takeStep(processing, 'BEGIN', 'BEGUN', begunValue(processing, value));
  },
  follow(processing, { key, value }) {
    raiseKeys(processing, value);
    processing.event('IMPORT', 'BEGUN', key, value);
  },
});

export const abortImport = holdStep('abort an import', {
  check({ state }, { bundleId }) {
    const { status } = state.imports;
    if (status.hold === 'NONE')
      return status.bundleId === '' ? 'done' : { violation: 'the import has been released' };
    return status.hold === 'IMPORT' ? otherBundle(status, bundleId) : { violation: RUNNING[status.hold] };
  },
  ...plainStep('ABORT', 'ABORTED'),
});

export const holdForExport = holdStep('hold the server for an export', {
  check(processing) {
    const { imports, drainingDefinitions } = processing.state;
    if (imports.status.hold === 'EXPORT') return 'done';
    // A deleted definition that is still draining blocks the export. A bundle cannot mark it as deleted, so the target would
    // start new instances of it.
    const [draining] = drainingDefinitions.all;
    if (draining === undefined) return obstacleOf(processing);
    const key = keyToText(draining.processDefinitionKey);
    return {
      violation: `the deleted process definition ${key} is draining. Migrate or end its instances first`,
    };
  },
  ...plainStep('HOLD', 'HELD'),
});

export const liftHold = holdStep('lift the hold of an export', {
  check({ state }) {
    const { hold } = state.imports.status;
    if (hold === 'NONE') return 'done';
    return hold === 'EXPORT' ? undefined : { violation: RUNNING[hold] };
  },
  ...plainStep('LIFT', 'LIFTED'),
});

/**
 * Returns a violation if the server is importing a different bundle.
 * @param bundleId the expected bundle; an empty string matches any bundle
 */
export function otherBundle(
  status: ImportStatus,
  bundleId: string,
): { readonly violation: string } | undefined {
  return ['', status.bundleId].includes(bundleId)
    ? undefined
    : { violation: `the server has the bundle '${status.bundleId}'` };
}

function obstacleOf(processing: Processing): { readonly violation: string } | undefined {
  const { imports, purges } = processing.state;
  if (imports.isOnHold) return { violation: RUNNING[imports.status.hold] };
  if (purges.value.clearedId > purges.value.completedId) return { violation: 'a purge is running' };
  return readyPartitionCount(processing) < currentPartitionCount(processing)
    ? { violation: 'partitions are being added' }
    : undefined;
}

function begunValue({ environment }: Processing, { bundleId, highestCounter }: ImportValue): ImportValue {
  return importValue.create({ bundleId, highestCounter, routingPartitionCount: environment.partitionCount });
}

function raiseKeys(processing: Processing, { highestCounter }: ImportValue): void {
  processing.event('LOWEST_KEY', 'RAISED', NO_KEY, {
    counter: highestCounter + IMPORT_KEY_GAP,
    previousCounter: 0,
  });
}

function plainStep(
  intent: CommandIntentOf<'IMPORT'>,
  event: EventIntentOf<'IMPORT'>,
): Pick<HoldStep, 'start' | 'follow'> {
  return {
    start: (processing) => takeStep(processing, intent, event, importValue.create({})),
    follow: (processing, { key, value }) => processing.event('IMPORT', event, key, value),
  };
}

function takeStep(
  processing: Processing,
  intent: CommandIntentOf<'IMPORT'>,
  event: EventIntentOf<'IMPORT'>,
  value: ImportValue,
): void {
  const key = processing.newEvent('IMPORT', event, value);
  processing.respond('IMPORT', event, key, value);
  distributeImport(processing, intent, key, value);
}
