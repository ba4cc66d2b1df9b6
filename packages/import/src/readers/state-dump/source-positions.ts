/** The last processed positions that the brokers of a paused source report under `/actuator/partitions` (spec 37 §7). */
import { tryParseJson } from '@grevy/protocol/try-parse-json';
import { UnreadableSource } from '../../records/record-source.js';

interface PartitionStatus {
  readonly role?: unknown;
  readonly processedPosition?: unknown;
  readonly streamProcessorPhase?: unknown;
}

/**
 * Reads the last processed position of each partition from the reports of a paused source cluster.
 * @param reports the text of each broker's response, by the name of its file
 * @returns the position of each partition's leader
 * @throws UnreadableSource unless every partition has a paused leader
 */
export function sourcePositions(reports: ReadonlyMap<string, string>): ReadonlyMap<number, number> {
  const positions = new Map<number, number>();
  const named = new Set<number>();
  for (const [name, text] of reports) {
    for (const [partitionId, { role, processedPosition, streamProcessorPhase }] of statusesOf(name, text)) {
      named.add(partitionId);
      if (role !== 'LEADER') continue;
      if (streamProcessorPhase !== 'PAUSED' || typeof processedPosition !== 'number') {
        throw new UnreadableSource(
          `Partition ${partitionId} is not paused according to ${name}. Send POST /actuator/partitions/pauseProcessing to every broker, and save the positions again.`,
        );
      }
      positions.set(partitionId, Math.max(processedPosition, positions.get(partitionId) ?? -1));
    }
  }
  const leaderless = [...named].filter((partitionId) => !positions.has(partitionId));
  if (leaderless.length > 0)
    throw new UnreadableSource(
      `No file has the leader of partition ${leaderless.join(', ')}. Give the positions of every broker.`,
    );
  return positions;
}

function statusesOf(name: string, text: string): readonly (readonly [number, PartitionStatus])[] {
  const report = tryParseJson(text);
  const entries =
    typeof report === 'object' && report !== null
      ? Object.entries(report as Readonly<Record<string, unknown>>)
      : [];
  const isReport = entries.every(
    ([id, status]) =>
      /^[1-9]\d*$/.test(id) && typeof status === 'object' && status !== null && 'role' in status,
  );
  if (entries.length === 0 || !isReport)
    throw new UnreadableSource(`${name} is not a response of GET /actuator/partitions.`);
  return entries.map(([id, status]) => [Number(id), status as PartitionStatus]);
}
