// A read model that keeps advancing, but takes at most one record in a millisecond.
import { setTimeout as sleep } from 'node:timers/promises';

export default class CrawlingHistory {
  configure() {}

  close() {}

  open(controller) {
    this.controller = controller;
  }

  async export({ record }) {
    await sleep(1);
    this.controller.updateLastExportedRecordPosition(record.position);
  }
}
