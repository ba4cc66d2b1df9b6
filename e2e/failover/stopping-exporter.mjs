// Stops the thread that it runs on when a file names its partition: `hang 1` until the file is gone, `end 1` for good.
import { existsSync, readFileSync } from 'node:fs';

export default class StoppingExporter {
  configure({ configuration, partitionId }) {
    this.file = configuration.instantiate({ file: '' }).file;
    this.partitionId = partitionId;
  }

  exportBatch() {
    if (!existsSync(this.file)) return;
    const order = readFileSync(this.file, 'utf8');
    if (order === `end ${this.partitionId}`) process.exit(1);
    if (order !== `hang ${this.partitionId}`) return;
    while (existsSync(this.file)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100);
  }
}
