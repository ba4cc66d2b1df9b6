/** What an application does in a test engine: for one tenant, whose application sees nothing of the others. */
import { GrevyClient, type ClientOptions, type Variables } from '@grevy/client';
import type { Sender } from '@grevy/protocol';
import { senderOf, type ActorOption } from './actor.js';
import { readResources, type ReadResource, type TestResource } from './resources.js';
import type { ProcessInstance } from './process/process-instance.js';

/** What the clients of a test engine are made with. */
export type Connection = Pick<
  ClientOptions,
  'transport' | 'tracing' | 'environment' | 'requestTimeoutMs' | 'tenantId'
>;

export interface PublishedMessage {
  readonly correlationKey?: string;
  readonly variables?: Variables;
  /** How long it waits for somebody who wants it, in ms; an hour by default. */
  readonly timeToLive?: number;
  readonly messageId?: string;
  /** A waiting instance must have it, and an instance that the message starts gets it. */
  readonly businessId?: string;
}

export interface StartOptions extends ActorOption {
  /** Elements to begin at, instead of the start event, to test only what follows. */
  readonly at?: readonly string[];
  /** The instance is terminated when one of these elements has ended, to test only what comes before. */
  readonly until?: readonly string[];
  /** Every job of the instance has them. */
  readonly tags?: readonly string[];
  /** Called instances inherit it. */
  readonly businessId?: string;
}

/** The engine behind a tenant. */
export interface TenantEngine {
  /** Resolves when the process instances have done all that they can do. */
  idle(): Promise<void>;
  /** A client of the same tenant that has signed in. */
  clientOf(sender: Sender): GrevyClient;
  deployed(resources: readonly ReadResource[]): void;
  instanceOf(processInstanceKey: string, processId: string): ProcessInstance;
}

export class Tenant {
  /**
   * For clients of the application's own making: `new GrevyClient(engine.connection)`. The engine waits for their calls and
   * workers.
   */
  readonly connection: Connection;
  /** A client for everything that there is no method for, and for workers. */
  readonly client: GrevyClient;

  /** @internal */
  constructor(
    private readonly engine: TenantEngine,
    connection: Connection,
  ) {
    this.connection = connection;
    this.client = new GrevyClient(connection);
  }

  /**
   * Deploys files together.
   * @throws GatewayError with what is wrong in a model
   */
  async deploy(...resources: readonly TestResource[]): Promise<void> {
    const files = (await Promise.all(resources.map(readResources))).flat();
    await this.client.deployResource({ resources: files.map(({ name, content }) => ({ name, content })) });
    this.engine.deployed(files);
    await this.engine.idle();
  }

  /**
   * Starts the newest version of a process.
   * @throws GatewayError when there is none
   */
  async start(
    processId: string,
    variables?: Variables,
    { at = [], until = [], tags = [], businessId, as }: StartOptions = {},
  ): Promise<ProcessInstance> {
    const sender = senderOf({ as });
    const client = sender === undefined ? this.client : this.engine.clientOf(sender);
    const { processInstanceKey } = await client.createProcessInstance({
      bpmnProcessId: processId,
      startInstructions: at.map((elementId) => ({ elementId })),
      runtimeInstructions: until.map((afterElementId) => ({ terminate: { afterElementId } })),
      tags,
      ...(businessId === undefined ? {} : { businessId }),
      ...(variables === undefined ? {} : { variables }),
    });
    await this.engine.idle();
    return this.engine.instanceOf(processInstanceKey, processId);
  }

  async publish(name: string, { correlationKey = '', ...message }: PublishedMessage = {}): Promise<void> {
    await this.client.publishMessage({ name, correlationKey, ...message });
    await this.engine.idle();
  }

  async broadcast(signalName: string, variables?: Variables): Promise<void> {
    await this.client.broadcastSignal({ signalName, ...(variables === undefined ? {} : { variables }) });
    await this.engine.idle();
  }

  /** Starts an instance at each conditional start event whose condition the variables meet. */
  async evaluateConditional(variables: Variables = {}): Promise<void> {
    await this.client.evaluateConditional({ variables });
    await this.engine.idle();
  }
}
