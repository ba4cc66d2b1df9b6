// An OTLP/HTTP endpoint that decodes what it gets without the OpenTelemetry libraries.
import { once } from 'node:events';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import protobuf from 'protobufjs';

/** The names and numbers of the fields that are read, from the specification of OTLP 1. */
const Request = protobuf
  .parse(
    `syntax = "proto3";
    message Request { repeated ResourceSpans resourceSpans = 1; }
    message ResourceSpans { Resource resource = 1; repeated ScopeSpans scopeSpans = 2; }
    message Resource { repeated Attribute attributes = 1; }
    message ScopeSpans { repeated Span spans = 2; }
    message Span {
      bytes traceId = 1; bytes spanId = 2; bytes parentSpanId = 4; string name = 5;
      fixed64 startTimeUnixNano = 7; fixed64 endTimeUnixNano = 8;
      repeated Attribute attributes = 9; repeated Link links = 13; Status status = 15;
    }
    message Link { bytes traceId = 1; bytes spanId = 2; }
    message Status { string message = 2; int32 code = 3; }
    message Attribute { string key = 1; Value value = 2; }
    message Value { oneof value { string stringValue = 1; bool boolValue = 2; int64 intValue = 3; } }`,
  )
  .root.lookupType('Request');

const ERROR = 2;

export async function startOtlpReceiver() {
  const spans = [];
  const requests: { url?: string; headers: IncomingHttpHeaders; body: Buffer }[] = [];
  const server = createServer(async (request, response) => {
    const { url, headers } = request;
    const sent = await buffer(request);
    const body = headers['content-encoding'] === 'gzip' ? gunzipSync(sent) : sent;
    requests.push({ url, headers, body });
    const received = spansOf(body, headers['content-type']);
    const {
      status = receiver.status,
      headers: responseHeaders,
      body: reason,
    } = receiver.respond(received) ?? {};
    if (status === 200) spans.push(...received);
    response.writeHead(status, responseHeaders).end(reason);
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const receiver = {
    origin: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    /** With which it responds. */
    status: 200,
    /** May choose another response for the spans of a request. */
    respond: (_spans): { status: number; headers?: object; body?: string | Buffer } | undefined => undefined,
    spans,
    requests,
    close: () => server.close().closeAllConnections(),
  };
  return receiver;
}

function spansOf(body: Buffer, contentType: string | undefined) {
  const { resourceSpans } =
    contentType === 'application/json'
      ? JSON.parse(body.toString())
      : Request.toObject(Request.decode(body), { longs: String, arrays: true });
  return resourceSpans.flatMap(({ resource, scopeSpans }) =>
    scopeSpans
      .flatMap(({ spans }) => spans)
      .map((span) => ({
        name: span.name,
        ...idsOf(span),
        parentSpanId: hex(span.parentSpanId),
        startMs: Number(BigInt(span.startTimeUnixNano) / 1_000_000n),
        endMs: Number(BigInt(span.endTimeUnixNano) / 1_000_000n),
        error: span.status?.code === ERROR ? span.status.message : undefined,
        attributes: attributesOf(span),
        links: (span.links ?? []).map(idsOf),
        resource: attributesOf(resource),
      })),
  );
}

const hex = (id) => (typeof id === 'object' ? Buffer.from(id).toString('hex') : id);

const idsOf = ({ traceId, spanId }) => ({ traceId: hex(traceId), spanId: hex(spanId) });

const attributesOf = ({ attributes }) =>
  Object.fromEntries(attributes.map(({ key, value }) => [key, Object.values(value)[0]]));
