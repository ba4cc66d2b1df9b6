/** Searches the recent part of a log for what became of some requests, and for the jobs that were pushed to some gateways. */
import { ATTACHMENT_CODEC, type Attachment, type LoggedResponse } from '@grevy/engine';
import { isTrimmed, type PartitionLog, readLog } from '@grevy/log';
import {
  type AnyRecord,
  BatchReader,
  type CommandOutcome,
  decodeRecord,
  decodeResponse,
  PUSHES_NUMBER,
  type RejectionType,
  type RequestTag,
  responseOf,
  textOfTag,
} from '@grevy/protocol';

export interface LoggedRequest {
  /** Whether the log has the request's command or its end. */
  isLogged: boolean;
  outcome?: Exclude<CommandOutcome, { readonly kind: 'failed' }> | undefined;
  /** The jobs that were pushed to the gateway, if the tag has `PUSHES_NUMBER`. */
  readonly pushes: Attachment['pushes'][number][];
}

export interface SearchedLog {
  /** The search has read all records after this position. */
  readonly afterPosition: number;
  /** What the search has found, by the text of each tag. */
  readonly requests: ReadonlyMap<string, LoggedRequest>;
}

/**
 * Reads the log after a position, or from its start if that position is compacted, up to a durable position.
 * @throws {LogError} if the log is closed or compacted meanwhile
 */
export async function searchLog(
  log: PartitionLog,
  tags: readonly RequestTag[],
  afterPosition: number,
  lastPosition: number,
): Promise<SearchedLog> {
  const start = await log.find(afterPosition + 1).catch((error: unknown) => {
    if (isTrimmed(error)) return log.find('start');
    throw error;
  });
  const requests = new Map<string, LoggedRequest>(
    tags.map((tag) => [textOfTag(tag), { isLogged: false, pushes: [] }]),
  );
  for await (const { payload } of readLog(log, start, lastPosition)) {
    const records: AnyRecord[] = [];
    for (const reader = new BatchReader(payload); !reader.atEnd;) {
      records.push(decodeRecord(reader));
      const { attachment } = reader.previous;
      if (attachment !== undefined) note(requests, ATTACHMENT_CODEC.decode(attachment), records);
    }
  }
  return { afterPosition: start.position, requests };
}

function note(
  requests: SearchedLog['requests'],
  attachment: Attachment,
  records: readonly AnyRecord[],
): void {
  for (const tag of attachment.requests) {
    const request = requests.get(textOfTag(tag));
    if (request !== undefined) request.isLogged = true;
  }
  for (const response of attachment.responses) {
    const request = requests.get(textOfTag(response));
    if (request !== undefined)
      Object.assign(request, { isLogged: true, outcome: outcomeOf(response, records) });
  }
  for (const push of attachment.pushes)
    requests.get(textOfTag({ gatewayId: push.gatewayId, number: PUSHES_NUMBER }))?.pushes.push(push);
}

function outcomeOf(response: LoggedResponse, records: readonly AnyRecord[]): LoggedRequest['outcome'] {
  const { position, rejectionType, intent, reason } = response;
  // The cast is safe, because the name was written from a rejection of the engine.
  if (rejectionType !== '')
    return { kind: 'rejected', rejectionType: rejectionType as RejectionType, intent, reason };
  if (response.record.length > 0) return { kind: 'accepted', record: decodeResponse(response.record) };
  const record = records.findLast((each) => each.position === position);
  return record && { kind: 'accepted', record: responseOf(record) };
}
