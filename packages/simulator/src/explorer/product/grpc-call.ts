/** Sends a request to the gateway's gRPC methods as protobuf bytes, so that omitted fields behave as they do on the wire. */
import { GrpcError, type GuardedMethod, type ResponseStream, statusName } from '@grevy/gateway';
import { GATEWAY_CONTRACT } from '@grevy/protocol/gateway-messages/contract';
import protobuf from 'protobufjs';
import type { GrpcRequest, Json, Response } from '../product.js';
import { CLIENT_ADDRESS, type MessageReader, type OpenCall } from './open-call.js';

const SERVICE = protobuf.Root.fromJSON(GATEWAY_CONTRACT)
  .resolveAll()
  .lookupService('gateway_protocol.Gateway');
/** The only streaming RPC that never ends unless the client cancels it. */
const ENDLESS_RPC = 'StreamActivatedJobs';

export function sendGrpc(
  methods: readonly GuardedMethod[],
  { operation, body, idempotencyKey }: GrpcRequest,
  authorization: string | undefined,
  reader?: MessageReader,
): OpenCall {
  const contract = SERVICE.methods[operation];
  const method = methods.find(({ path }) => path.endsWith(`/${operation}`));
  if (contract === undefined || method === undefined) throw new Error(`There is no RPC ${operation}.`);
  const requestType = SERVICE.lookupType(contract.requestType);
  const bytes = requestType.encode(requestType.fromObject(messageOf(requestType, body))).finish();
  const call = new MemoryCall(
    SERVICE.lookupType(contract.responseType),
    { authorization, 'idempotency-key': idempotencyKey },
    reader,
  );
  const serve = async (): Promise<Response | undefined> => {
    const handler = await method.admit(call);
    if (handler.kind === 'unary') return success(call.decode(await handler.handle(bytes, call)));
    handler.handle(bytes, call);
    return operation === ENDLESS_RPC ? undefined : call.ended;
  };
  return { ended: serve().catch(failure), cancel: () => call.cancel() };
}

/**
 * Converts a JSON body to a message. Strings for bytes fields become buffers first, because protobufjs would read them as Base64.
 */
function messageOf(type: protobuf.Type, body: Json): Record<string, unknown> {
  const converted = (field: protobuf.Field | undefined, value: Json): unknown => {
    if (value === null || field === undefined || field.map) return value;
    if (Array.isArray(value)) return value.map((item: Json) => converted(field, item));
    if (field.type === 'bytes') return Buffer.from(String(value));
    return field.resolvedType instanceof protobuf.Type ? messageOf(field.resolvedType, value) : value;
  };
  return Object.fromEntries(
    Object.entries(body ?? {}).map(([name, value]) => [name, converted(type.fields[name], value as Json)]),
  );
}

class MemoryCall implements ResponseStream {
  readonly peer = { address: CLIENT_ADDRESS, connection: {} };
  readonly ended: Promise<Response>;
  cancelled = false;
  readonly #messages: Json[] = [];
  readonly #cancelListeners: (() => void)[] = [];
  #outcome: Response | undefined;
  #resolve: (response: Response) => void = () => undefined;

  constructor(
    private readonly responseType: protobuf.Type,
    private readonly headers: Readonly<Record<string, string | undefined>>,
    private readonly reader: MessageReader | undefined,
  ) {
    this.ended = new Promise((resolve) => (this.#resolve = resolve));
  }

  get unreadBytes(): number {
    return this.reader?.unreadBytes ?? 0;
  }

  decode(bytes: Uint8Array): Json {
    const { responseType } = this;
    return responseType.toObject(responseType.decode(bytes), {
      longs: String,
      enums: String,
      defaults: true,
    });
  }

  header(name: string): string | undefined {
    return this.headers[name];
  }

  addTrailers(): void {
    // Trailers are dropped, because no oracle checks the deployment warnings that they carry.
  }

  onCancelled(listener: () => void): void {
    if (this.cancelled) listener();
    else this.#cancelListeners.push(listener);
  }

  send(message: Uint8Array): void {
    void this.deliver(message);
  }

  deliver(message: Uint8Array): Promise<boolean> {
    if (this.reader !== undefined) return this.reader.receive(this.decode(message), message.length);
    if (this.#outcome === undefined) this.#messages.push(this.decode(message));
    return Promise.resolve(!this.cancelled);
  }

  end(): void {
    this.#resolve((this.#outcome ??= success(this.#messages)));
  }

  fail(error: GrpcError): void {
    this.#resolve((this.#outcome ??= failure(error)));
  }

  cancel(): Response {
    const outcome = (this.#outcome ??= success(this.#messages));
    this.cancelled = true;
    for (const listener of this.#cancelListeners.splice(0)) listener();
    return outcome;
  }
}

function success(body: Json): Response {
  return { status: 'OK', isSuccess: true, body };
}

function failure(error: unknown): Response {
  if (!(error instanceof GrpcError)) throw error;
  return { status: statusName(error.code), isSuccess: false, body: { message: error.message } };
}
