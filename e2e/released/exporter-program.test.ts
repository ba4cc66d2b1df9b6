// An exporter as somebody has written it with @grevy/exporter-api of the released commit: each export, with its arguments and
// types of then. It is only added to: a line that has to change here is a broken promise.
import {
  ACCEPT_ALL,
  ExportedRecord,
  ExporterConfiguration,
  ExporterConfigurationError,
  type ConfigurationShape,
  type Exporter,
  type ExporterContext,
  type ExporterController,
  type ExporterFactory,
  type ExporterLogger,
  type RecordFilter,
  type ScheduledTask,
} from '@grevy/exporter-api';
import { expect, it } from 'vitest';

class CountingExporter implements Exporter {
  readonly texts: string[] = [];
  #logger: ExporterLogger | undefined;
  #controller: ExporterController | undefined;
  #task: ScheduledTask | undefined;
  #limit = 0;

  configure(context: ExporterContext): void {
    this.#logger = context.logger;
    this.#limit = context.configuration.instantiate({ limit: 10 }).limit;
    const filter: RecordFilter = {
      acceptType: (recordType) => recordType === 'EVENT',
      acceptValue: (valueType) => valueType !== 'JOB_BATCH' && ACCEPT_ALL.acceptValue(valueType),
    };
    context.setFilter(filter);
    this.#logger.info(`partition ${context.partitionId}`);
  }

  async open(controller: ExporterController): Promise<void> {
    this.#controller = controller;
    this.#task = controller.scheduleCancellableTask(10, () => undefined);
    await Promise.resolve(controller.readMetadata());
  }

  export(record: ExportedRecord): void {
    if (this.texts.length < this.#limit) this.texts.push(record.toJson());
    const { position } = record.record;
    this.#controller?.updateLastExportedRecordPosition(position, new Uint8Array([1]));
  }

  close(): void {
    this.#task?.cancel();
    this.#logger?.debug(String(this.#controller?.getLastExportedRecordPosition()));
  }
}

it('an exporter of the released commit works', async () => {
  const factories: readonly ExporterFactory[] = [CountingExporter, () => new CountingExporter()];
  expect(factories).toHaveLength(2);
  const args: ConfigurationShape = { LIMIT: '1' };
  const said: string[] = [];
  const say = (message: string) => void said.push(message);
  let filter: RecordFilter | undefined;
  let position = -1;
  const exporter = new CountingExporter();
  exporter.configure({
    logger: { debug: say, info: say, warn: say, error: say },
    configuration: new ExporterConfiguration('counting', args),
    partitionId: 1,
    setFilter: (given) => (filter = given),
  } as ExporterContext);
  await exporter.open({
    updateLastExportedRecordPosition: (given) => (position = given),
    getLastExportedRecordPosition: () => position,
    readMetadata: () => undefined,
    scheduleCancellableTask: () => ({ cancel: () => undefined }),
  });

  for (const each of [7, 8]) exporter.export(new ExportedRecord(recordAt(each)));
  exporter.close();

  expect(exporter.texts).toHaveLength(1);
  expect(JSON.parse(exporter.texts[0] ?? '')).toMatchObject({ position: 7, valueType: 'ERROR' });
  expect(said).toEqual(['partition 1', '8']);
  expect(filter?.acceptType('COMMAND')).toBe(false);
  expect(() => new ExporterConfiguration('x', { limit: 'many' }).instantiate({ limit: 1 })).toThrow(
    ExporterConfigurationError,
  );
});

function recordAt(position: number): ExportedRecord['record'] {
  return {
    position,
    sourceRecordPosition: -1,
    key: -1,
    timestamp: 0,
    recordType: 'EVENT',
    valueType: 'ERROR',
    intent: 'CREATED',
    rejectionType: 'NULL_VAL',
    rejectionReason: '',
    brokerVersion: '8.3.13',
    partitionId: 1,
    authorizedTenants: [],
    recordVersion: 1,
    value: { exceptionMessage: 'x', stacktrace: '', errorEventPosition: 1, processInstanceKey: -1 },
    processedInBatch: false,
    operationReference: undefined,
  } as unknown as ExportedRecord['record'];
}
