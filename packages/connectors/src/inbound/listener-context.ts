/** What Grevy's own inbound connectors get besides the context that every inbound connector has. */
import type { JsonValue } from '@grevy/client';
import type { Correlation, InboundContext } from '../inbound-connector.js';
import type { InputFields, InputValues } from '../input.js';
import type { ConnectorServices } from '../services.js';
import type { ElementGroup } from './deduplication.js';
import type { DeployedElements } from './deployed-elements.js';
import type { Discovery } from './discovery.js';
import type { ElementProperties } from './element-properties.js';
import type { EventHistory } from './event-history.js';
import type { EventOptions, EventReader } from './event-reader.js';
import type { InboundElement } from './inbound-element.js';
import type { EventOutcome } from './inbound-options.js';
import type { Guard } from './webhook/guard.js';

/** Guards are made for each request, so that they have the present values of secrets. */
export type GuardsOf = (context: ListenerContext) => Promise<readonly Guard[]>;

/** The port that all webhooks share, as a listener uses it. */
export interface WebhookPort {
  /** Undefined until the port is open. */
  readonly url: string | undefined;
  readonly routes: {
    claim(context: ListenerContext): void;
    serve(context: ListenerContext, guardsOf: GuardsOf): void;
  };
  open(): Promise<void>;
}

export interface InboundServices extends ConnectorServices {
  readonly deployed: DeployedElements;
  readonly discovery: Discovery;
  countEvent(element: InboundElement, outcome: EventOutcome): void;
  /** It is loaded for the first webhook. */
  webhookServer(): Promise<WebhookPort>;
}

export interface ListenerContext extends InboundContext {
  readonly services: InboundServices;
  /** The elements that share the listener. They change with deployments while it runs. */
  elements(): ElementGroup;
  readonly properties: ElementProperties;
  readonly reader: EventReader;
  readonly history: EventHistory;
  correlateWith(event: JsonValue, options: EventOptions): Promise<Correlation>;
  /** Logs that a credential was masked in an event. */
  readonly onMasked: () => void;
  /** Aborted when the listener ends for good. It is the same in every attempt, whereas `signal` ends with each. */
  readonly retired: AbortSignal;
}

/** Every `InboundConnector` is one. */
export interface ListeningConnector {
  readonly inputs: InputFields;
  readonly credentials?: readonly string[];
  /** Runs before the elements are checked, for what a listener holds even while it is down. `listen` then reports when it is up. */
  readonly reserve?: (context: ListenerContext) => Promise<void>;
  readonly listen: (inputs: InputValues<InputFields>, context: ListenerContext) => Promise<void>;
}
