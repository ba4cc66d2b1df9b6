/** The rows of the command log. `storage/schema.ts` explains the columns that many tables have. */

export interface CommandTables {
  readonly commands: CommandRow;
}

export const COMMAND_RESULTS = ['PENDING', 'DONE', 'REJECTED'] as const;

export interface CommandRow {
  readonly partition: number;
  readonly position: number;
  readonly sentMs: number;
  readonly valueType: string;
  readonly intent: string;
  /** The key in the command's record, which names the entity that the command acts on. */
  readonly target: number | null;
  readonly instance: number | null;
  readonly tenantId: string | null;
  /** An index in `COMMAND_RESULTS`. */
  readonly result: number;
  readonly rejectionType: string | null;
  readonly rejectionReason: string | null;
  readonly actor: number | null;
}
