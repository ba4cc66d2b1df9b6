/**
 * Sends the alerts of one channel. It consumes no records. It is implemented as an exporter only because an exporter runs on one
 * leader at a time, and its metadata is replicated.
 */
import type { BatchExporterContext, Exporter, ExporterController } from '@grevy/exporter-api';
import type { AlertSource } from './alerts/alert-source.js';
import { Alerter } from './alerts/alerter.js';
import { loadChannel } from './channels/load-channel.js';
import { DeliveryReport } from './delivery/delivery-report.js';
import type { AlertExporterArguments } from './settings.js';
import { linkedSource } from './source-link.js';

export default class AlertExporter implements Exporter {
  #context: BatchExporterContext | undefined;
  #alerter: Alerter | undefined;

  configure(context: BatchExporterContext): void {
    this.#context = context;
    context.setFilter({ acceptType: () => false, acceptValue: () => false });
  }

  async open(controller: ExporterController): Promise<void> {
    if (this.#context === undefined) throw new Error('The exporter was not configured.');
    const { configuration, metrics, logger, runtime } = this.#context;
    // The cast is safe because only the server starts this exporter, with settings that it has validated.
    const settings = configuration.args as unknown as AlertExporterArguments;
    this.#alerter = new Alerter({
      settings,
      channel: await loadChannel(settings.channel, runtime),
      openSource: (signal) => {
        const linked = linkedSource<AlertSource>(settings.sourceName, runtime, signal);
        return { conditions: linked('conditions'), errorMessage: linked('errorMessage') };
      },
      controller,
      report: new DeliveryReport(settings.channel.kind, metrics, logger, 'alerts'),
      runtime,
    });
  }

  export(): void {
    // This is never called, because the filter accepts no record.
  }

  async close(): Promise<void> {
    await this.#alerter?.stop();
  }
}
