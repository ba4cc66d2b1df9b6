/**
 * Checks the free disk space before Grevy writes a large copy of data, such as a snapshot. The copy must not use up the space
 * that the broker needs for processing.
 */
import { freeBytesOf } from './disk-watermarks.js';

export interface SpaceRequest {
  /** An existing directory on the disk whose free space is checked. */
  readonly directory: string;
  readonly bytes: number;
  /** The space that has to stay free: `DiskWatermarks.processingBytes`, or 0 if the disk is not monitored. */
  readonly reservedBytes: number;
  /**
   * What the space is needed for, such as `the snapshot of partition 1`. The text follows "There is not enough disk space for" in
   * the error message.
   */
  readonly purpose: string;
}

export class InsufficientSpaceError extends Error {
  override readonly name = 'InsufficientSpaceError';

  constructor(
    { directory, bytes, reservedBytes, purpose }: SpaceRequest,
    readonly missingBytes: number,
  ) {
    super(
      `There is not enough disk space for ${purpose}: ${missingBytes} bytes are missing in ${directory}. ` +
        `It takes ${bytes} bytes, and ${reservedBytes} bytes have to stay free.`,
    );
  }
}

/**
 * Checks that the disk has enough free space for a copy.
 * @throws {InsufficientSpaceError} if the space is lacking
 */
export async function requireSpace(request: SpaceRequest): Promise<void> {
  const missingBytes = request.bytes + request.reservedBytes - (await freeBytesOf(request.directory));
  if (missingBytes > 0) throw new InsufficientSpaceError(request, missingBytes);
}
