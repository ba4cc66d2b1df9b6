/** A real Kafka of one node for tests, from its Maven artifacts. */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { cachedTool } from '../processes/tool-cache.js';
import { copyMavenArtifacts } from './maven-artifacts.js';
import { freePorts } from '../network/free-port.js';
import { freezeProcess } from '../processes/frozen-process.js';

const VERSION = '4.4.0';
const CLUSTER_ID = 'MkU3OEVBNTcwNTJENDM2Qg';

export interface KafkaServer {
  readonly address: string;
  /** Open only if the server was started with `KafkaSecurity`. */
  readonly securedAddress: string;
  /** A frozen server keeps its connections, and answers nothing. */
  freeze(): Promise<void>;
  resume(): void;
  stop(): Promise<void>;
}

/** A folder with the server's archives, which the first call downloads. */
async function installKafka(): Promise<string> {
  const installed = await cachedTool(`kafka-${VERSION}`, (directory) =>
    copyMavenArtifacts(directory, [
      ['org.apache.kafka', 'kafka_2.13', VERSION],
      ['org.slf4j', 'slf4j-nop', '2.0.20'],
    ]),
  );
  return join(installed, 'lib');
}

/** The files of a server that demands TLS with a client certificate, and the SASL login `app` with the password `s3cret`. */
export interface KafkaSecurity {
  readonly keyStore: string;
  readonly trustStore: string;
}

const securedListener = ({ keyStore, trustStore }: KafkaSecurity) => `ssl.keystore.type=PEM
ssl.keystore.location=${keyStore}
ssl.truststore.type=PEM
ssl.truststore.location=${trustStore}
sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-512
listener.name.sasl_ssl.ssl.client.auth=required
listener.name.sasl_ssl.plain.sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required user_app="s3cret";
listener.name.sasl_ssl.scram-sha-512.sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required;
`;

/** @returns the reason when there can be none here */
export async function startKafka(security?: KafkaSecurity): Promise<KafkaServer | string> {
  let libraries: string;
  try {
    libraries = await installKafka();
  } catch (error) {
    return `Kafka needs java and mvn, and Maven's repository: ${error instanceof Error ? error.message : String(error)}`;
  }
  const directory = await mkdtemp(join(tmpdir(), 'grevy-kafka-'));
  const [port = 0, controllerPort = 0, securedPort = 0] = await freePorts(3);
  const address = `127.0.0.1:${port}`;
  const securedAddress = `127.0.0.1:${securedPort}`;
  const listeners = `PLAINTEXT://${address}${security ? `,SASL_SSL://${securedAddress}` : ''}`;
  const properties = join(directory, 'server.properties');
  await writeFile(
    properties,
    `process.roles=broker,controller
node.id=1
controller.quorum.voters=1@127.0.0.1:${controllerPort}
listeners=${listeners},CONTROLLER://127.0.0.1:${controllerPort}
advertised.listeners=${listeners}
controller.listener.names=CONTROLLER
listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL_SSL:SASL_SSL
log.dirs=${join(directory, 'data')}
num.partitions=3
offsets.topic.replication.factor=1
group.initial.rebalance.delay.ms=0
offsets.topic.num.partitions=1
transaction.state.log.replication.factor=1
transaction.state.log.min.isr=1
${security ? securedListener(security) : ''}`,
  );
  const java = ['-Xmx512m', '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-cp', join(libraries, '*')];
  const format = ['kafka.tools.StorageTool', 'format', '-t', CLUSTER_ID, '-c', properties];
  if (security) format.push('--add-scram', 'SCRAM-SHA-512=[name=app,password=s3cret]');
  await promisify(execFile)('java', [...java, ...format]);
  const server = spawn('java', [...java, 'kafka.Kafka', properties], { stdio: 'ignore' });
  while (!(await isOpen(port))) {
    if (server.exitCode !== null) throw new Error('Kafka has not started.');
    await sleep(200);
  }
  return {
    address,
    securedAddress,
    freeze: () => freezeProcess(server),
    resume: () => void server.kill('SIGCONT'),
    async stop() {
      server.kill('SIGKILL');
      await once(server, 'exit');
      await rm(directory, { recursive: true });
    },
  };
}

async function isOpen(port: number): Promise<boolean> {
  const socket = connect(port, '127.0.0.1');
  try {
    await once(socket, 'connect');
    return true;
  } catch {
    return false;
  } finally {
    socket.destroy();
  }
}
