// Gives the instances of a generated history the thirteen variables of an order, as the documents that a start creates.
import { hash } from 'node:crypto';
import { openDatabase } from '../../packages/read-model/dist/storage/open-database.js';
import {
  dissolveDocuments,
  VariableDocuments,
} from '../../packages/read-model/dist/storage/variables/variable-documents.js';
import { randomOrder } from '../harness/random-values.mjs';

/** The first key of an instance's document, counted from the key of the instance. */
export const DOCUMENT_OFFSET = 8;
const INSTANCES_PER_WRITE = 50;

/** A random ID that a query can compute. */
export const customerIdOf = (number) => hash('md5', String(number));

function orderOf(number) {
  const { amount: _, ...order } = JSON.parse(randomOrder());
  const total = (number * 7919) % 100_000;
  return { ...order, orderId: `order-${number}`, customerId: customerIdOf(number), total };
}

export function writeDocuments(database) {
  const addName = database.prepare('INSERT OR IGNORE INTO names (name) VALUES (?)');
  const findName = database.prepare('SELECT id FROM names WHERE name = ?');
  const names = Object.keys(orderOf(0)).map((name) => (addName.run(name), findName.get(name).id));
  const instances = database.prepare('SELECT key, startedMs, since FROM processInstances ORDER BY key').all();
  const documents = new VariableDocuments(database, 1);
  database.exec('BEGIN');
  for (const [number, { key, startedMs, since }] of instances.entries()) {
    const texts = Object.values(orderOf(number)).map((value) => JSON.stringify(value));
    const document = { instance: key, changedMs: startedMs, since: since + 1, actor: 1, names, texts };
    documents.add({ key: key + DOCUMENT_OFFSET, ...document });
    if ((number + 1) % INSTANCES_PER_WRITE !== 0 && number + 1 < instances.length) continue;
    documents.write();
    documents.written();
  }
  database.exec('COMMIT');
}

/** Turns all documents of a file into the rows that a release before 2.1.0 would have written. */
export function rewriteAsRows(file) {
  const database = openDatabase(file);
  database.exec(
    'PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; PRAGMA secure_delete = OFF; PRAGMA cache_size = -2000000',
  );
  const indexes = database
    .prepare("SELECT name, sql FROM sqlite_master WHERE type = 'index' AND tbl_name = 'variables'")
    .all();
  for (const { name } of indexes) database.exec(`DROP INDEX ${name}`);
  dissolveDocuments(database, 'true');
  for (const { sql } of indexes) database.exec(sql);
  database.exec('PRAGMA journal_mode = WAL');
  database.close();
}
