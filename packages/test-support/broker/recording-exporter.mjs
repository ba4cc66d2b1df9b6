// Appends the position of every record to a file, so that tests see what arrived, in whatever thread it runs.
import { RecordRefusedError } from '@grevy/exporter-api';
import { appendFileSync, existsSync, writeFileSync } from 'node:fs';

export default class RecordingExporter {
  configure({ configuration, setFilter }) {
    this.settings = configuration.instantiate({
      file: '',
      acknowledge: true,
      onlyValueType: '',
      failWhileExists: '',
      taskFails: false,
      throwLate: false,
      rejectLate: false,
      refuses: 0,
      hangs: false,
      refuse: '',
    });
    const { onlyValueType, refuse } = this.settings;
    if (refuse !== '') throw new Error(refuse);
    if (onlyValueType !== '') {
      setFilter({ acceptType: () => true, acceptValue: (type) => type === onlyValueType });
    }
  }

  open(controller) {
    this.controller = controller;
    this.note(`open ${controller.getLastExportedRecordPosition()} ${controller.readMetadata() ?? ''}`.trim());
    if (this.settings.taskFails) {
      controller.scheduleCancellableTask(1, () => {
        throw new Error('task broke');
      });
    }
  }

  async export({ record }) {
    const { failWhileExists, acknowledge, throwLate, rejectLate, refuses, hangs } = this.settings;
    if (failWhileExists !== '' && existsSync(failWhileExists)) {
      this.note('failed');
      throw new Error('target is down');
    }
    if (hangs) await new Promise(() => undefined);
    if (record.position === refuses) throw new RecordRefusedError('not this one');
    if (rejectLate) void Promise.resolve().then(() => Promise.reject(new Error('nobody awaits this')));
    if (throwLate) {
      setTimeout(() => {
        throw new Error('nobody catches this');
      });
    }
    // Other work gets a chance to overtake, if anything lets it.
    if (record.position % 10 === 0) await new Promise(setImmediate);
    this.note(String(record.position));
    if (acknowledge) {
      this.controller.updateLastExportedRecordPosition(
        record.position,
        Buffer.from(`after ${record.position}`),
      );
    }
  }

  close() {
    this.note('close');
  }

  note(line) {
    appendFileSync(this.settings.file, `${line}\n`);
  }
}

export class ProjectingExporter extends RecordingExporter {
  readsWholeLog = true;

  project(records) {
    const { failWhileExists } = this.settings;
    if (failWhileExists !== '' && existsSync(failWhileExists)) throw new Error('target is down');
    this.note(records.map(({ position }) => position).join(' '));
    this.controller.updateLastExportedRecordPosition(records.at(-1).position);
  }
}

export class LagNotingExporter extends ProjectingExporter {
  project(records, lagRecords) {
    this.note(`lag ${lagRecords}`);
    super.project(records);
  }
}

export const notAnExporter = () => ({ configure: () => undefined });
export const broken = () => {
  throw new Error('no instance');
};
export const constant = writeFileSync.name;
