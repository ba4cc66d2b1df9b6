// Exporters whose target is a file with the position of each record on a line.
import { appendFileSync, readFileSync } from 'node:fs';

class Listing {
  readsWholeLog = true;

  configure({ configuration }) {
    this.file = configuration.instantiate({ file: '' }).file;
    appendFileSync(this.file, '');
  }

  write(records) {
    appendFileSync(this.file, records.map(({ position }) => `${position}\n`).join(''));
  }
}

/** Continues after the last position in its target. */
export class ByTarget extends Listing {
  open() {
    return { position: Number(readFileSync(this.file, 'utf8').trim().split('\n').at(-1)) };
  }

  exportBatch({ records }) {
    this.write(records);
  }
}

/** Continues after the position that the server has stored. */
export class ByServer extends Listing {
  open(controller) {
    this.controller = controller;
  }

  export(record) {
    this.write([record]);
    this.controller.updateLastExportedRecordPosition(record.position);
  }

  close() {}
}
