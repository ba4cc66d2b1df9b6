// The SQL connector against a real PostgreSQL.
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { GrevyClient } from '@grevy/client';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { processXml, taskExtensions } from '@grevy/test-support/connectors/connector-models';
import { freePorts } from '@grevy/test-support/network/free-port';
import { loopbackResolver } from '@grevy/test-support/network/loopback-target';
import { startServer } from '@grevy/test-support/server/running-server';
import { hasPostgres, type PostgresServer, startPostgres } from '@grevy/test-support/servers/postgres-server';
import { SQL_CONNECTOR } from '../../packages/connectors/src/outbound/sql/sql.js';
import { testConnector } from '../../packages/connectors/src/testing/index.js';

const PASSWORD = 'p@ss w/ord#1&';

describe.skipIf(!hasPostgres)('SQL', () => {
  let postgres: PostgresServer;
  beforeAll(async () => {
    postgres = await startPostgres('shop', PASSWORD, 'db.test');
    await run(
      'CREATE TABLE orders (id bigint PRIMARY KEY, note text, due date, total numeric, details jsonb)',
    );
    await run('CREATE DOMAIN settings AS jsonb');
  });
  afterAll(() => postgres.stop());

  const uriOf = (query = '', host = 'db.test', port = postgres.port) =>
    `jdbc:postgresql://${host}:${port}/postgres?user=shop${query}`;

  /** The response, or the report of the failure. */
  async function run(query: string, variables = null, { connection = {}, data = {}, ...job } = {}) {
    const report = await testConnector(SQL_CONNECTOR, {
      inputs: {
        database: 'POSTGRESQL',
        connection: { uri: uriOf(), uriProperties: { password: '{{secrets.DB}}' }, ...connection },
        data: { query, variables, ...data },
      },
      headers: { resultVariable: 'result' },
      secrets: { DB: PASSWORD },
      allow: ['127.0.0.1'],
      resolve: loopbackResolver,
      ...job,
    });
    return report.kind === 'completed' ? report.variables.result : { ...report, ...report.variables.error };
  }

  async function select(query: string, variables = null, connection = {}) {
    const result = await run(query, variables, { connection, data: { returnResults: true } });
    return result.resultSet ?? result;
  }

  it('runs the task of a model in grevy start --connectors', async () => {
    const server = await startServer(
      ['--ephemeral', '--connectors', '--listed-only', '--allow', '127.0.0.1'],
      {
        SECRET_DB: PASSWORD,
      },
    );
    const client = new GrevyClient({ address: server.address, environment: {} });
    onTestFinished(async () => {
      await client.close();
      await server.stop();
    });
    const task = taskExtensions({
      type: 'io.camunda:connector-jdbc:1',
      inputs: {
        database: 'POSTGRESQL',
        'connection.authType': 'detailed',
        'connection.host': '127.0.0.1',
        'connection.port': String(postgres.port),
        'connection.username': 'shop',
        'connection.password': '{{secrets.DB}}',
        'connection.databaseName': 'postgres',
        'data.returnResults': '=true',
        'data.query': 'INSERT INTO orders (id, total) VALUES (:id, :total) RETURNING id, total',
        'data.variables': '={id: id, total: 0.1 + 0.2}',
      },
      headers: { resultExpression: '={order: resultSet[1]}' },
    });
    const xml = processXml(
      'order',
      `<bpmn:startEvent id="start"/><bpmn:sequenceFlow id="flow" sourceRef="start" targetRef="task"/>
      <bpmn:serviceTask id="task">${task}</bpmn:serviceTask>`,
    );
    await client.deployResource({ resources: [{ name: 'order.bpmn', content: Buffer.from(xml) }] });

    const { variables } = await client.createProcessInstanceWithResult({
      bpmnProcessId: 'order',
      variables: { id: 9007199254740993n },
    });

    expect(client.jsonMapper.parse(variables).order).toEqual({ id: 9007199254740993n, total: 0.3 });
  });

  it('stores any text as a value, and counts the changed rows', async () => {
    const note = `O'Neil's "order"; -- ? :id $1 \\ größe`;

    expect(await run('CREATE TABLE other (id int)')).toEqual({ modifiedRows: 0 });
    expect(
      await run('INSERT INTO orders VALUES (?, ?, ?, ?, ?);', [1, note, '2026-02-28', null, { tags: ['a'] }]),
    ).toEqual({ modifiedRows: 1 });
    expect(await select('SELECT * FROM orders WHERE id = ANY(:ids) LIMIT :n', { ids: [1, 2], n: 5 })).toEqual(
      [{ id: 1, note, due: '2026-02-28', total: null, details: { tags: ['a'] } }],
    );
  });

  it('finds no parameters in strings, names, comments, dollar quotes, casts and slices', async () => {
    const around = (parameter: string) => `SELECT '? :a''' AS "?:a", E'\\'? :a' AS e, -- ? :a '
      /* ? /* :a */ ? ' */ $$? :a'$$ AS d, $x$ $$ ? :a $x$ AS x, (ARRAY[1,2,3])[2:a] AS s,
      '{"k":1}'::jsonb ?? 'k' AS has, ${parameter}::int AS value FROM (SELECT 3 AS a) t`;
    const row = { '?:a': "? :a'", e: "'? :a", d: "? :a'", x: ' $$ ? :a ', s: [2, 3], has: true, value: 7 };

    expect(await select(around('?'), ['7'])).toEqual([row]);
    expect(await select(around(':a'), { a: '7' })).toEqual([row]);
  });

  it('gives a type to parameters whose place has none', async () => {
    const query = `SELECT :n AS n, 3 * :half AS product, :yes AS yes, :none IS NULL AS none,
      concat(:s, '!') AS s, substr(:s, :n) AS rest`;

    expect(await select(query, { n: 2, half: 0.5, yes: true, none: null, s: 'abc' })).toEqual([
      { n: 2, product: 1.5, yes: true, none: true, s: 'abc!', rest: 'bc' },
    ]);
  });

  it('keeps the digits of numbers and the zone of times', async () => {
    const columns = {
      '9223372036854775807': 9223372036854775807n,
      '100.00': 100,
      '-19.90': -19.9,
      '0.00000012': 1.2e-7,
      '12345678901234567890.12::text': '12345678901234567890.12',
      'round(400 / 3.0, 2)': 133.33,
      "'NaN'::float8": 'NaN',
      "timestamp '2026-03-29 02:30:00.123456'": '2026-03-29T02:30:00.123456',
      "timestamptz '2026-03-29 02:30:00+02'": '2026-03-29T00:30:00+00:00',
      "'hi'::bytea": 'aGk=',
      'ARRAY[9007199254740993, NULL]': [9007199254740993n, null],
      [`'{"id": 9007199254740993}'::jsonb`]: { id: 9007199254740993n },
    };

    const [row] = await select(`SELECT ${Object.keys(columns).map((each, at) => `${each} AS c${at}`)}`);

    expect(Object.values(row)).toEqual(Object.values(columns));
  });

  it.each([
    ['INSERT INTO orders (id) VALUES (50); SELECT 1', null, 'multiple commands'],
    ['INSERT INTO orders (id) VALUES (?)', [50, 51], 'which has 1, but it has 2'],
    ['INSERT INTO orders (id, note) VALUES (50, :note)', { other: 1 }, 'the parameter :note'],
    ['COPY orders FROM STDIN', null, 'COPY with STDIN'],
  ])('rejects %s', async (query, variables, message) => {
    expect(await run(query, variables)).toMatchObject({
      retries: 0,
      message: expect.stringContaining(message),
    });
    expect(await select('SELECT id FROM orders WHERE id = 50')).toEqual([]);
  });

  const ODD_SETTINGS =
    'DateStyle=SQL,DMY IntervalStyle=sql_standard bytea_output=escape extra_float_digits=-3 array_nulls=off client_encoding=LATIN1 TimeZone=Asia/Tokyo';

  it.each([
    ['jsonb', []],
    ['jsonb', ['a', 1, [null]]],
    ['json', { a: '"0.12345678901234567890' }],
    ['settings', []],
    ['jsonb', '{"a": 1}', { a: 1 }],
    ['jsonb[]', [{ a: 1 }, [], '1']],
    ['text', '2026-03-04T10:00Z[UTC] €'],
    ['text', [{ a: 1 }], '[{"a":1}]'],
    ['text[]', []],
    ['text[]', ['a,"b\\', 'NULL', null]],
    ['int8[]', [[1], [9007199254740993n]]],
    ['boolean', false],
    ['float8', 0.1 + 0.2],
    ['numeric', 1e-7],
    ['numeric', 89490200001234567891n],
    ['uuid', '00000000-0000-4000-8000-000000000001'],
    ['bytea', '\\x00ff', 'AP8='],
    ['date', '2026-03-04'],
    ['date[]', ['2026-03-04']],
    ['timestamptz', '2026-03-04T10:00:00.123Z[UTC]', '2026-03-04T19:00:00.123+09:00'],
    ['timestamptz', '2026-10-25T02:30+02:00[Europe/Berlin]', '2026-10-25T09:30:00+09:00'],
    ['timestamptz', '2026-03-04T10:00:00@Europe/Berlin', '2026-03-04T18:00:00+09:00'],
    ['timestamp', '2026-03-04T10:00+01:00[Europe/Berlin]', '2026-03-04T09:00:00'],
    ['timestamp', '2026-03-04T09:00Z[UTC]', '2026-03-04T09:00:00'],
    ['timestamp', '2026-03-04T09:00:00'],
    ['time', '10:00:00@UTC', '10:00:00'],
    ['timetz', '10:00:00+02:00'],
    ['interval', 'PT-26H-0.5S', '-26:00:00.5'],
    ['interval', '-P1Y2M', '-1 years -2 mons'],
  ])(
    'writes and reads %s whatever the settings of the session are: %#',
    async (type, value, read = value) => {
      const options = ODD_SETTINGS.replace(/\S+/g, '-c $&');
      const connection = { uri: uriOf(`&sslmode=disable&options=${encodeURIComponent(options)}`) };

      expect(await select(`SELECT ?::${type} AS value`, [value], connection)).toEqual([{ value: read }]);
    },
  );

  it('keeps the types in a list whose place has none', async () => {
    expect(await select("SELECT jsonb_build_object('a', ?) AS value", [[1, '1']])).toEqual([
      { value: { a: [1, '1'] } },
    ]);
  });

  it.each([
    ['note NOT IN (?)', ['a'], '<> ALL'],
    ["note NOT IN (lower('A'), ?)", [{ id: 'a' }], '<> ALL'],
    ['details NOT IN (?)', [1], '<> ALL'],
    ['note <> ?', [], 'is a list'],
    ['note <> ALL(?)', [{ id: 'a' }], 'has a context'],
    ['details <> ?', '123', 'is a string'],
    ['due < ?', '03/04/2026', 'ISO 8601'],
    ['localtime <> ?', '10:00:00+02:00', 'offset'],
  ])('deletes nothing where %s gets %j', async (condition, value, message) => {
    await run("INSERT INTO orders VALUES (80, 'a', '2026-01-01', 1, '1') ON CONFLICT DO NOTHING");

    expect(await run(`DELETE FROM orders WHERE ${condition}`, [value])).toMatchObject({
      retries: 0,
      message: expect.stringContaining(message),
    });
    expect(await select('SELECT id FROM orders WHERE id = 80')).toEqual([{ id: 80 }]);
  });

  it.each([
    '400 / 3.0',
    'ARRAY[1e-400]',
    'to_jsonb(400 / 3.0)',
    "set_config('DateStyle', 'German', false), current_date",
  ])('raises an incident for the result of %s, if that is asked for', async (column) => {
    expect(await select(`SELECT ${column}`)).toMatchObject({ retries: 0, code: 'INEXACT_RESULT' });
    expect(await run(`SELECT ${column}`)).toEqual({ modifiedRows: 1 });
  });

  it('fails with the SQLSTATE', async () => {
    expect(await run('INSERT INTO orders (id) VALUES (60), (60)')).toMatchObject({
      code: '23505',
      retries: 2,
      variables: { constraint: 'orders_pkey' },
    });
    expect(await select('SELECT 1', null, { uriProperties: { password: 'wrong' } })).toMatchObject({
      code: '28P01',
    });
    expect((await select('SELECT 1', null, { uriProperties: {} })).message).toContain('asks for a password');
  });

  it('cancels a statement that takes too long, so that it changes nothing later', async () => {
    const connection = { uri: uriOf('&socketTimeout=0.2&ApplicationName=slow') };

    const failure = await run('INSERT INTO orders (id) SELECT 70 FROM pg_sleep(600)', null, { connection });

    expect(failure).toMatchObject({ code: '57014', message: expect.stringContaining('and was cancelled') });
    await expect
      .poll(() => select("SELECT pid FROM pg_stat_activity WHERE application_name = 'slow'"))
      .toEqual([]);
  });

  it.each([
    ['SELECT generate_series(1, 200000)', 'MAX_SQL_ROWS'],
    ["SELECT repeat('x', 20000000)", 'MAX_SQL_RESULT_BYTES'],
  ])('does not read all of %s', async (query, limit) => {
    expect(await select(query)).toMatchObject({ retries: 0, message: expect.stringContaining(limit) });
  });

  it('encrypts as sslmode says, and verifies the name although it connects to the address', async () => {
    const isEncrypted = async (query: string, host = 'db.test', properties = {}) => {
      const connection = { uri: uriOf(query, host), uriProperties: { password: PASSWORD, ...properties } };
      const result = await select(
        'SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()',
        null,
        connection,
      );
      return result[0]?.ssl ?? result.message;
    };
    const trusted = { sslrootcert: postgres.certificate };

    expect(await isEncrypted('')).toBe(true);
    expect(await isEncrypted('&sslmode=disable')).toBe(false);
    expect(await isEncrypted('&ssl=true')).toMatch(/self.signed/);
    expect(await isEncrypted('&sslmode=verify-full', 'db.test', trusted)).toBe(true);
    expect(await isEncrypted('&sslmode=verify-full', 'other.test', trusted)).toContain('does not match');
    expect(await isEncrypted('&sslmode=verify-ca', 'other.test', trusted)).toBe(true);
  });

  it('does without TLS only if that is optional', async () => {
    // It answers the request for TLS as a server without TLS does, and passes any other connection on.
    const relay = createServer((client) =>
      client
        .on('error', () => undefined)
        .once('data', (first) => {
          if (first.length === 8) return client.end('N');
          const server = connect(postgres.port, '127.0.0.1').on('error', () => client.destroy());
          server.write(first);
          return client.pipe(server).pipe(client);
        }),
    );
    await once(relay.listen(0, '127.0.0.1'), 'listening');
    onTestFinished(() => void relay.close());
    const through = (query: string) =>
      select('SELECT 1 AS n', null, { uri: uriOf(query, 'db.test', relay.address().port) });

    expect(await through('')).toEqual([{ n: 1 }]);
    expect((await through('&sslmode=require')).message).toContain('does not support SSL');
  });

  it.each(['channelBinding', 'channel_binding'])(
    'connects with %s=require only if it is bound',
    async (name) => {
      const connecting = (more: string) =>
        select('SELECT 1 AS n', null, { uri: uriOf(`&${name}=require${more}`) });
      const unbound = { retries: 0, message: expect.stringContaining('has no channel binding') };

      expect(await connecting('')).toEqual([{ n: 1 }]);
      expect(await connecting('&sslmode=disable')).toMatchObject(unbound);
    },
  );

  it('chooses the host by targetServerType', async () => {
    const other = await startPostgres('shop', PASSWORD, 'db.test');
    onTestFinished(() => other.stop());
    const [primary, secondary, [down]] = [postgres.port, other.port, await freePorts(1)];
    const uri = uriOf('', 'db.test', secondary);
    await select('ALTER DATABASE postgres SET default_transaction_read_only = on', null, { uri });
    const chosen = async (type: string, ...ports: number[]) => {
      const hosts = ports.map((port) => `db.test:${port}`).join();
      const connection = { uri: `jdbc:postgresql://${hosts}/postgres?user=shop&targetServerType=${type}` };
      const result = await select('SELECT inet_server_port() AS port', null, connection);
      return result[0]?.port ?? result.code;
    };

    expect(await chosen('primary', down, secondary, primary)).toBe(primary);
    expect(await chosen('primary&readOnly=true', primary)).toBe(primary);
    expect(await chosen('preferSecondary', primary, secondary)).toBe(secondary);
    expect(await chosen('preferSecondary', down, primary)).toBe(primary);
    expect(await chosen('primary', secondary)).toBe('08001');
    expect(await chosen('secondary', primary)).toBe('08001');
  });

  it('applies the properties of the session', async () => {
    const uri = `postgres://shop:${encodeURIComponent(PASSWORD)}@db.test:${postgres.port}/postgres?currentSchema=a,+public&readOnly=true`;
    const connection = { uri, uriProperties: null };

    expect(await select('SHOW search_path', null, connection)).toEqual([{ search_path: 'a, public' }]);
    expect(await select('DELETE FROM orders', null, connection)).toMatchObject({ code: '25006' });
  });

  it.each([
    [() => uriOf('&sslrootcert=root.crt'), 'read no files'],
    [() => uriOf('&socketFactory=a.B'), "property 'socketFactory' is not supported"],
    [() => uriOf('&host=other.test'), "property 'host' is not supported"],
    [() => 'jdbc:mysql://db.test/shop', 'a URL of PostgreSQL'],
  ])('rejects a URL that it cannot follow: %#', async (uri, message) => {
    expect(await select('SELECT 1', null, { uri: uri() })).toMatchObject({
      retries: 0,
      message: expect.stringContaining(message),
    });
  });

  it('keeps to the address rule', async () => {
    expect(await run('SELECT 1', null, { allow: [] })).toMatchObject({
      code: 'ADDRESS_NOT_ALLOWED',
      retries: 0,
    });
  });
});
