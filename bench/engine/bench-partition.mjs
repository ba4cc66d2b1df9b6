// One engine as a partition of a benchmark runs it: commands get positions, follow-ups that do not fit a batch are
// processed behind it.
import {
  BatchWriter,
  encodeRecord,
  positionCountOf,
  LATEST_FEATURE_LEVEL,
  NO_KEY,
  VALUE_TYPES,
} from '@grevy/protocol';
import { DEFAULT_LIMITS, EMPTY_ATTACHMENT, Engine, EngineState, NO_JOB_STREAMS } from '@grevy/engine';

export const START_TIME = 1_714_564_800_000;

export class BenchPartition {
  engine = new Engine(new EngineState(1, { tracksChanges: true }), {
    partitionId: 1,
    partitionCount: 1,
    brokerVersion: '8.3.13',
    limits: DEFAULT_LIMITS,
    jobStreams: NO_JOB_STREAMS,
    zone: 'UTC',
    random: () => 0.5,
  });
  records = 0;
  /** Whether batches are encoded as for the log, which `logBytes` needs. */
  encodes = true;
  logBytes = 0;
  /** Called for every record that the engine writes. */
  onRecord = undefined;
  /** Keys of the jobs that were created, in order. */
  jobs = [];
  #writer = new BatchWriter();
  #position = 0;

  constructor() {
    // At a lower feature level, the engine checks every record that it writes.
    this.engine.attach({ ...EMPTY_ATTACHMENT, featureLevel: LATEST_FEATURE_LEVEL });
  }

  get state() {
    return this.engine.state;
  }

  deploy(name, xml) {
    this.send('DEPLOYMENT', 'CREATE', NO_KEY, {
      resources: [{ resourceName: name, resource: new TextEncoder().encode(xml) }],
    });
  }

  create(bpmnProcessId, variables = '{}') {
    this.send('PROCESS_INSTANCE_CREATION', 'CREATE', NO_KEY, { bpmnProcessId, variables });
  }

  send(valueType, intent, key, input) {
    const queue = [
      {
        position: ++this.#position,
        sourceRecordPosition: -1,
        timestamp: START_TIME,
        recordType: 'COMMAND',
        rejectionType: 'NULL_VAL',
        rejectionReason: '',
        brokerVersion: '8.3.13',
        partitionId: 1,
        authorizedTenants: ['<default>'],
        recordVersion: 1,
        processedInBatch: false,
        valueType,
        intent,
        key,
        value: VALUE_TYPES[valueType].value.create(input),
      },
    ];
    for (let head = 0; head < queue.length; head += 1) {
      const result = this.engine.process(queue[head], this.#position + 1, START_TIME);
      if (this.encodes) {
        this.#writer.reset();
        for (const record of result.records) encodeRecord(this.#writer, record);
        this.logBytes += this.#writer.bytes().length;
      }
      this.#position += positionCountOf(result.records);
      this.records += result.records.length + (queue[head].sourceRecordPosition === -1 ? 1 : 0);
      for (const record of result.records) {
        if (record.recordType === 'COMMAND' && !record.processedInBatch) queue.push(record);
        if (record.valueType === 'JOB' && record.intent === 'CREATED') this.jobs.push(record.key);
        this.onRecord?.(record);
      }
    }
  }
}
