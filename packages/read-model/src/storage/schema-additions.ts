/**
 * What has been added to the tables since version 8. A broker that is rolled back has to open the file again, so the version stays
 * 8, and every change is a table or an index that older releases ignore (ADR 186). The statements run at every start.
 *
 * An older release may have written the file in the meantime. Each addition says how it stays right in that case.
 */
export const SCHEMA_ADDITIONS = `
-- The records that a partition's history lacks. history-gaps.ts adopts the gaps that an older release has found, and ignores
-- the rows from before a purge that an older release has applied.
CREATE TABLE IF NOT EXISTS historyGaps (
  partition INTEGER NOT NULL, fromPosition INTEGER NOT NULL, fromMs INTEGER NOT NULL, untilPosition INTEGER NOT NULL,
  untilMs INTEGER NOT NULL, purgeId INTEGER NOT NULL, isAccepted INTEGER NOT NULL, PRIMARY KEY (partition, fromPosition)
) WITHOUT ROWID;
`;
