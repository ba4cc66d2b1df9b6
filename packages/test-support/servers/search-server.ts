/**
 * Real search servers for tests: OpenSearch and the last free Elasticsearch, from their Maven artifacts. The first start
 * downloads them.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { cachedTool, execute } from '../processes/tool-cache.js';
import { copyMavenArtifacts } from './maven-artifacts.js';
import { freePorts } from '../network/free-port.js';

/** The version of OpenSearch is the newest whose module `analysis-common` is published, too. */
const VERSIONS = { opensearch: '3.9.0', elasticsearch: '7.10.2' } as const;
/** Its two parts must be of one version: with an older `log4j-api`, Elasticsearch dies silently at its first index. */
const LOG4J_VERSION = '2.26.1';
const START_TIMEOUT_MS = 180_000;

export type SearchServerKind = keyof typeof VERSIONS;

export interface SearchServer {
  readonly url: string;
  stop(): Promise<void>;
}

/** @returns the reason when there can be none here */
export async function startSearchServer(kind: SearchServerKind): Promise<SearchServer | string> {
  let installation: string;
  try {
    installation = await installSearchServer(kind);
  } catch (error) {
    return `${kind} needs java, javac and mvn, and Maven's repository: ${error instanceof Error ? error.message : String(error)}`;
  }
  const home = await mkdtemp(join(tmpdir(), `grevy-${kind}-`));
  const [port, transportPort] = await freePorts(2);
  const url = `http://127.0.0.1:${port}`;
  const classPath = [join(installation, 'classes'), join(installation, 'lib', '*')].join(':');
  const options = ['-Xms512m', '-Xmx512m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-cp', classPath];
  const server = spawn('java', [...options, 'SearchNode', home, String(port), String(transportPort)], {
    stdio: 'ignore',
  });
  const ended = once(server, 'exit');
  const stop = async () => {
    server.kill();
    await ended;
    await rm(home, { recursive: true, force: true });
  };
  for (const end = Date.now() + START_TIMEOUT_MS; Date.now() < end && server.exitCode === null;) {
    const health = await fetch(`${url}/_cluster/health?wait_for_status=yellow&timeout=5s`).catch(
      () => undefined,
    );
    if (health?.ok === true) return { url, stop };
    await sleep(200);
  }
  await stop();
  throw new Error(`${kind} has not started.`);
}

/** A folder with the server's archives and the launcher. */
function installSearchServer(kind: SearchServerKind): Promise<string> {
  return cachedTool(`${kind}-${VERSIONS[kind]}-log4j-${LOG4J_VERSION}`, (directory) =>
    install(kind, directory),
  );
}

async function install(kind: SearchServerKind, directory: string): Promise<void> {
  const version = VERSIONS[kind];
  await copyMavenArtifacts(directory, [
    [`org.${kind}`, kind, version],
    [`org.${kind}.plugin`, 'transport-netty4-client', version],
    [
      kind === 'opensearch' ? 'org.opensearch.plugin' : 'org.codelibs.elasticsearch.module',
      'analysis-common',
      version,
    ],
    ['org.apache.logging.log4j', 'log4j-api', LOG4J_VERSION],
    ['org.apache.logging.log4j', 'log4j-core', LOG4J_VERSION],
  ]);
  const launcher = await readFile(new URL('SearchNode.java', import.meta.url), 'utf8');
  await writeFile(join(directory, 'SearchNode.java'), launcher.replaceAll('org.opensearch.', `org.${kind}.`));
  await copyFile(
    new URL(`${kind}/NodeWithPlugins.java`, import.meta.url),
    join(directory, 'NodeWithPlugins.java'),
  );
  const sources = ['SearchNode.java', 'NodeWithPlugins.java'];
  await execute('javac', ['-nowarn', '-cp', 'lib/*', '-d', 'classes', ...sources], directory);
}
