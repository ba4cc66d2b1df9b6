// Running insurance claims, written straight into the tables of a read model, and the searches by words among them. Each claim has
// the eleven variables that the application of `bench/company` gives it, and one customer in four has a name that is not ASCII.
import { FULL_ACCESS, makeKey } from '../../packages/protocol/dist/index.js';
import { openDatabase } from '../../packages/read-model/dist/storage/open-database.js';

const SURNAME = `CASE n % 4 WHEN 0 THEN 'Schäfer' WHEN 1 THEN 'Fischer' WHEN 2 THEN 'Novak' ELSE 'Lindqvist' END || '-' || n`;
const NAME = `iif(n % 5000 = 7, 'Jörg Müller', 'Alex ' || ${SURNAME})`;
const AMOUNT = 'n * 7919 % 5000';
const ITEM = `json_object('description', 'A sofa with a stain of ' || (n % 90) || ' cm', 'category', 'furniture', 'amount', ${AMOUNT})`;

const VARIABLES = {
  claimNo: `json_quote('C-' || (1000000 + n))`,
  policyNo: `json_quote('P-' || (n * 104729 % 1000000000))`,
  customer: `json_object('name', ${NAME}, 'email', 'customer' || n || '@example.com',
    'iban', 'DE' || (10000000000 + n * 15485863 % 10000000000) || (100000000 + n), 'country', 'DE')`,
  cause: `'"water"'`,
  items: `json_array(${ITEM}, ${ITEM})`,
  amount: AMOUNT,
  payout: AMOUNT,
  team: `'"adjusters"'`,
  deductible: '150',
  receipts: `'[]'`,
  taskContextDisplayName: `json_quote('Claim of ' || ${NAME})`,
};

export function writeClaims(file, count) {
  const database = openDatabase(file);
  const [names, values] = [Object.keys(VARIABLES), Object.values(VARIABLES)];
  database.exec(`
    PRAGMA synchronous = OFF;
    BEGIN;
    INSERT INTO processes VALUES (1, 'claim', '<default>');
    INSERT INTO definitions (key, process, version, resourceName, isDeleted) VALUES (1, 1, 1, '', 0);
    INSERT INTO names (id, name) SELECT key + 1, value FROM json_each('${JSON.stringify(names)}');
    WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < ${count})
    INSERT INTO processInstances (key, definition, process, startedMs, since, state, incidents)
      SELECT ${makeKey(1, 1)} + 100 * n, 1, 1, n, 1, 0, 0 FROM numbers;
    INSERT INTO variables (key, instance, name, value, isTruncated, changedMs, since)
      SELECT key + id, key, id, CASE id ${values.map((sql, index) => `WHEN ${index + 1} THEN ${sql}`).join(' ')} END, 0, n, 1
      FROM (SELECT key, startedMs AS n FROM processInstances) CROSS JOIN names;
    INSERT INTO partitions (id, position, recordTimeMs, isRestoring) VALUES (1, 0, ${Date.now()}, 0);
    COMMIT`);
  database.close();
}

const SEARCHES = {
  'a rare surname in any value': { text: 'müller', isInValues: true },
  'a frequent and a rare word in any value': { text: 'furniture muller', isInValues: true },
  'a frequent word in any value': { text: 'fischer', isInValues: true },
  'the name of a field in any value': { text: 'email', isInValues: true },
  'a rare surname in the name': { text: 'müller' },
  'a frequent word in the name': { text: 'claim of' },
};

export const QUESTIONS_ABOUT_CLAIMS = Object.fromEntries(
  Object.entries(SEARCHES).flatMap(([name, search]) =>
    [[], ['iban']].map((maskedVariables) => {
      const query = {
        kind: 'process-instances',
        filter: { kind: 'all', filters: [] },
        sort: [{ field: 'startDate', order: 'DESC' }],
        limit: 1_000,
        ...search,
      };
      return [
        `claims by ${name}${maskedVariables.length > 0 ? ', with masks' : ''}`,
        (_readModel, _round, stored) => stored.ask('cases', query, { ...FULL_ACCESS, maskedVariables }),
      ];
    }),
  ),
);
