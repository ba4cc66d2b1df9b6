/** A test engine's operations for one tenant, which sees nothing of the other tenants. */
import {
  GrevyClient,
  type AnyVariables,
  type ClientOptions,
  type IfTyped,
  type MessageName,
  type MessageVariables,
  type ProcessId,
  type ProcessTypes,
  type Unchecked,
  type SignalName,
  type SignalVariables,
  type Variables,
  type IfRequired,
  type VariableArguments,
} from '@grevy/client';
import type { Sender } from '@grevy/protocol';
import { senderOf, type ActorOption } from './actor.js';
import { readResources, type ReadResource, type TestResource } from './resources.js';
import type { ProcessInstance } from './process/process-instance.js';

/** The client options that connect a client to a test engine. */
export type Connection = Pick<
  ClientOptions,
  'transport' | 'tracing' | 'environment' | 'requestTimeoutMs' | 'tenantId'
>;

export interface PublishedMessage<M extends string = string> {
  readonly correlationKey?: string;
  readonly variables?: MessageVariables<M>;
  /** How long the message is buffered for a subscriber, in ms. The default is one hour. */
  readonly timeToLive?: number;
  readonly messageId?: string;
  /**
   * A business id. A waiting instance must have this id to receive the message, and an instance that the message starts gets it.
   */
  readonly businessId?: string;
}

export interface StartOptions<P extends string = string> extends ActorOption {
  /** Elements to begin at, instead of the start event, to test only what follows. */
  readonly at?: readonly ProcessTypes<P>['elementId'][];
  /** The instance is terminated when one of these elements has ended, to test only what comes before. */
  readonly until?: readonly ProcessTypes<P>['elementId'][];
  /** The instance's tags, which each of its jobs also gets. */
  readonly tags?: readonly string[];
  /** The instance's business id, which called instances inherit. */
  readonly businessId?: string;
  /** An idempotency key. A repeated start with the same key returns the same instance, even after it has ended. */
  readonly idempotencyKey?: string;
}

/** The arguments of `start`. The variables argument is required if any start variable is required. */
export type StartArguments<P extends string> =
  Record<string, never> extends ProcessTypes<P>['start']
    ? [variables?: ProcessTypes<P>['start'] | Unchecked | undefined, options?: StartOptions<P> | undefined]
    : [variables: ProcessTypes<P>['start'] | Unchecked, options?: StartOptions<P> | undefined];

export type PublishArguments<M extends string> = IfRequired<
  MessageVariables<M>,
  [message: PublishedMessage<M> & { readonly variables: unknown }],
  [message?: PublishedMessage<M> | undefined]
>;

/** The operations of the test engine that a `Tenant` uses. */
export interface TenantEngine {
  /** Resolves when the process instances have done all that they can do. */
  idle(): Promise<void>;
  /** Returns a client of the same tenant that is signed in as `sender`. */
  clientOf(sender: Sender): GrevyClient;
  /** The JSON text of the variables that a start form sends. */
  fillInStartForm(processId: string, entries: AnyVariables): string;
  loadContractOf(resources: readonly ReadResource[]): Promise<void>;
  deployed(resources: readonly ReadResource[]): void;
  instanceOf(processInstanceKey: string, processId: string): ProcessInstance;
}

export class Tenant {
  /**
   * The options for the application's own clients: `new GrevyClient(engine.connection)`. The engine waits for their calls and
   * workers.
   */
  readonly connection: Connection;
  /** A client for workers, and for the calls that this class has no method for. */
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
   * @throws GatewayError with the validation errors of a model
   */
  async deploy(...resources: readonly TestResource[]): Promise<void> {
    const files = (await Promise.all(resources.map(readResources))).flat();
    await this.engine.loadContractOf(files);
    await this.client.deployResource({ resources: files.map(({ name, content }) => ({ name, content })) });
    this.engine.deployed(files);
    await this.engine.idle();
  }

  /**
   * Starts the newest version of a process.
   * @throws GatewayError if the process is not deployed
   */
  start<P extends ProcessId>(
    processId: IfTyped<P, string>,
    ...[variables, options]: StartArguments<P>
  ): Promise<ProcessInstance<P>> {
    return this.#start(processId, variables, options);
  }

  async #start(
    processId: string,
    variables: Variables | undefined,
    options: StartOptions | undefined,
  ): Promise<ProcessInstance> {
    const { at = [], until = [], tags = [], businessId, idempotencyKey, as } = options ?? {};
    const sender = senderOf({ as });
    const client = sender === undefined ? this.client : this.engine.clientOf(sender);
    const { processInstanceKey } = await client.createProcessInstance({
      bpmnProcessId: processId,
      startInstructions: at.map((elementId) => ({ elementId })),
      runtimeInstructions: until.map((afterElementId) => ({ terminate: { afterElementId } })),
      tags,
      idempotencyKey,
      ...(businessId === undefined ? {} : { businessId }),
      ...(variables === undefined ? {} : { variables }),
    });
    await this.engine.idle();
    return this.engine.instanceOf(processInstanceKey, processId);
  }

  /**
   * Fills in the start form as a person would, and starts the process with what the form sends.
   * @throws Error that names the fields which are invalid, hidden or read-only
   */
  async submitStartForm<P extends ProcessId>(
    processId: IfTyped<P, string>,
    entries: AnyVariables = {},
    options: ActorOption = {},
  ): Promise<ProcessInstance<P>> {
    return this.#start(processId, this.engine.fillInStartForm(processId, entries), options);
  }

  async publish<M extends MessageName>(
    name: IfTyped<M, string>,
    ...[{ correlationKey = '', ...message } = {}]: PublishArguments<M>
  ): Promise<void> {
    await this.client.publishMessage({ name, correlationKey, ...message });
    await this.engine.idle();
  }

  async broadcast<S extends SignalName>(
    signalName: IfTyped<S, string>,
    ...[variables]: VariableArguments<SignalVariables<S>>
  ): Promise<void> {
    await this.client.broadcastSignal({ signalName, ...(variables === undefined ? {} : { variables }) });
    await this.engine.idle();
  }

  /** Starts an instance at each conditional start event whose condition the variables meet. */
  async evaluateConditional(variables: AnyVariables = {}): Promise<void> {
    await this.client.evaluateConditional({ variables });
    await this.engine.idle();
  }
}
