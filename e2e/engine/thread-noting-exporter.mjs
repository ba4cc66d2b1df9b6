// Notes on which thread it runs for which partition, and ends or fails there when it is told to.
import { appendFileSync } from 'node:fs';
import { threadId } from 'node:worker_threads';

export default class ThreadNotingExporter {
  configure({ configuration, partitionId }) {
    const settings = configuration.instantiate({ file: '', throwsOn: 0, exitsOn: 0, doesNotOpenOn: 0 });
    Object.assign(this, settings, { partitionId });
  }

  open(controller) {
    if (this.partitionId === this.doesNotOpenOn) throw new Error('no target');
    this.controller = controller;
    this.note('open');
  }

  export({ record }) {
    if (this.partitionId === this.exitsOn) process.exit(7);
    if (this.partitionId === this.throwsOn) void Promise.reject(new Error('nobody awaits this'));
    this.controller.updateLastExportedRecordPosition(record.position);
  }

  close() {
    this.note('close');
  }

  note(event) {
    appendFileSync(this.file, `${JSON.stringify({ event, partitionId: this.partitionId, threadId })}\n`);
  }
}
