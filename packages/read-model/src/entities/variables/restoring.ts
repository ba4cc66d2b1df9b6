/**
 * Restores the current values of variables from the engine's state. Their authors and former values are copied from an older read
 * model file.
 */
import { currentId } from '../../restoring/older-file/merge-statements.js';
import type { Restoration } from '../../restoring/restoration.js';
import { HISTORY, PRESENT, type Restoring } from '../../restoring/restoring.js';
import type { Database } from '../../storage/sqlite.js';
import { variableWithKey } from '../../storage/variables/relations.js';
import { dissolveDocuments, unpackMembers } from '../../storage/variables/variable-documents.js';
import { applyVariable } from './projection.js';
import type { VariableTables } from './row.js';

export const VARIABLE_RESTORING: Restoring<VariableTables> = {
  fromState: restoreVariables,
  olderRows: {
    droppedInputs: HISTORY,
    formerValues: HISTORY,
    largeFormerValues: HISTORY,
    removedCallers: HISTORY,
    trimmedInstances: HISTORY,
    // These two tables hold parts of variable values. Their rows are copied from the older database file only for variables that
    // the current file lacks. They must therefore be merged before the table `variables`, whose merge adds those variables.
    largeValues: { kind: 'history', only: 'o.key NOT IN (SELECT key FROM main.variables)' },
    listItems: { kind: 'history', only: 'o.variable NOT IN (SELECT key FROM main.variables)' },
    variables: {
      kind: 'history',
      references: { name: 'names' },
      only: `NOT EXISTS (SELECT 1 FROM ${variableWithKey('o.key')})`,
    },
    // The documents are history, so that they are salvaged. `trimOlderFile` turns them into rows, which the merge can renumber.
    variableDocuments: HISTORY,
    valuePages: PRESENT,
    valueBlocks: PRESENT,
  },
  trimOlderFile: (older) =>
    dissolveDocuments(older, 'documentKey NOT IN (SELECT key FROM newer.variableDocuments)'),
  removeGuesses: removeOutdatedVariables,
  completeRows: completeVariables,
};

async function restoreVariables(restoration: Restoration): Promise<void> {
  const { tables, running } = restoration;
  await restoration.each(running.variables, (variable) => {
    const known = tables.variables.find(variable.key) ?? tables.documents.find(variable.key);
    if (known?.value === variable.value.value) return;
    applyVariable(tables, restoration.eventOf(variable, known === undefined ? 'CREATED' : 'UPDATED'));
  });
}

/**
 * Deletes variables from the current database file if the older file, which is being merged into it, has a more recent value for
 * them. This can happen if their instance ended during a gap in the current file's history.
 */
function removeOutdatedVariables(database: Database): void {
  // The older file may know that a member was overwritten or removed, and such a variable must be a row.
  unpackMembers(
    database,
    `EXISTS (SELECT 1 FROM older.variables o WHERE o.key = member.key AND o.since > member.since)
      OR member.key IN (SELECT variable FROM older.droppedInputs)`,
  );
  database.exec(`
    CREATE TEMP TABLE outdatedVariables AS
      SELECT n.key FROM main.processInstances i CROSS JOIN main.variables n ON n.instance = i.key
      JOIN older.variables o ON o.key = n.key WHERE i.isOutcomeUnknown AND o.since > n.since;
    DELETE FROM main.largeValues WHERE key IN outdatedVariables;
    DELETE FROM main.listItems WHERE variable IN outdatedVariables;
    DELETE FROM main.variables WHERE key IN outdatedVariables`);
}

/**
 * Adds data from an older read model file to the variables that were restored from the engine's state. If the older file has the
 * same value, the value's time and author are copied. If it has an earlier value, that is stored as a former value.
 */
function completeVariables(database: Database): void {
  const actor = currentId('actors', 'actor');
  const nothingInBetween = `NOT EXISTS (
    SELECT 1 FROM main.formerValues WHERE variable = n.key AND since >= o.since)`;
  database.exec(`
    UPDATE main.variables AS n SET since = o.since, changedMs = o.changedMs, actor = ${actor}, job = o.job, writer = o.writer
      FROM older.variables o
      WHERE o.key = n.key AND o.since < n.since AND o.value = n.value AND n.actor IS NULL AND ${nothingInBetween};
    INSERT OR IGNORE INTO main.formerValues (variable, since, changedMs, value, isTruncated, actor, job, writer)
      SELECT o.key, o.since, o.changedMs, o.value, o.isTruncated, ${actor}, o.job, o.writer
      FROM older.variables o JOIN main.variables n USING (key) WHERE o.since < n.since`);
}
