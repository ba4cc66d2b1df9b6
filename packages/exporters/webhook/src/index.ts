/** An exporter that posts a webhook message for urgent events, such as incidents. */
export { WebhookExporter, WebhookExporter as default } from './webhook-exporter.js';
