// Builds the drivers with the tools that are installed, into a cache outside of the repository. Without a tool there is no
// driver: the reason is printed and the suite is skipped. A driver that cannot be built fails its tests.
import { createHash } from 'node:crypto';
import { copyFile, cp, readdir, readFile, stat } from 'node:fs/promises';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cachedTool, execute, maven } from '../processes/tool-cache.js';
import type { Program } from './driver-process.js';

const DRIVERS = fileURLToPath(new URL('./drivers/', import.meta.url));
const REPOSITORY = fileURLToPath(new URL('../../../', import.meta.url));
/** Version 2.1.0, from which a rolling upgrade starts (ADR 107). */
const RELEASED_COMMIT = '99ec4fec';

/** Checks no types, which would take several times as long. */
const RELEASE_BUILD = [
  ['npm', 'ci', '--no-audit', '--no-fund', '--ignore-scripts', '--prefer-offline'],
  [process.execPath, 'scripts/build/build.mjs'],
] as const;

/** The driver of the Go client, which go.mod names. */
export function goDriver(): Promise<Program | undefined> {
  const source = join(DRIVERS, 'go');
  return available('the Go client', ['go'], async () => {
    const built = await cached('go-driver', source, (directory) =>
      execute('go', ['build', '-o', join(directory, 'driver'), '.'], source),
    );
    return { command: join(built, 'driver'), args: [] };
  });
}

/** The command line tool zbctl, built from its module. */
export function zbctl(version: string): Promise<Program | undefined> {
  return available('zbctl', ['go'], async () => {
    const built = await cached(`zbctl-${version}`, undefined, (directory) =>
      execute('go', ['install', `github.com/camunda/zeebe/clients/go/v8/cmd/zbctl@v${version}`], directory, {
        GOBIN: directory,
      }),
    );
    return { command: join(built, 'zbctl'), args: [] };
  });
}

/** The driver of the Java client of that version. @param newer whether it has the calls that came after 8.3 */
export function javaDriver(version: string, newer: boolean): Promise<Program | undefined> {
  const source = join(DRIVERS, 'java');
  const settings = [`-Dclient.version=${version}`];
  if (!newer) settings.push('-Dexcluded.calls=**/NewerCalls.java');
  return available(`the Java client ${version}`, ['java', 'mvn'], () =>
    mavenProgram(`java-${version}`, source, settings, 'io.grevy.clients.Driver'),
  );
}

/** The driver of the Java client of the API `/v2`, whose version pom.xml names. */
export function javaRestDriver(): Promise<Program | undefined> {
  const source = join(DRIVERS, 'java-rest');
  return available('the Java client over REST', ['java', 'mvn'], () =>
    mavenProgram('java-rest', source, [], 'io.grevy.clients.RestDriver'),
  );
}

/** The exports of a JavaScript client that drivers/javascript/package.json names. */
export async function javascriptPackage(name: string) {
  return (await javascriptRequire())(name);
}

/** The `require` of the folder in which those clients are installed. */
export async function javascriptRequire() {
  const source = join(DRIVERS, 'javascript');
  const installed = await cached('javascript', source, async (directory) => {
    await cp(source, directory, { recursive: true });
    await execute('npm', ['ci', '--no-audit', '--no-fund', '--ignore-scripts'], directory);
  });
  return createRequire(join(installed, 'package.json'));
}

/**
 * c8ctl, whose version package.json names. It depends on a prerelease of Camunda's SDK,
 * which mirrors of the registry may lack; then it is skipped.
 */
export async function c8ctl(): Promise<Program | undefined> {
  const source = join(DRIVERS, 'c8ctl');
  return available('c8ctl', ['npm'], async () => {
    const built = await cached('c8ctl', source, async (directory) => {
      await copyFile(join(source, 'package.json'), join(directory, 'package.json'));
      await execute('npm', ['install', '--no-audit', '--no-fund', '--ignore-scripts'], directory);
    });
    const main = join(built, 'node_modules', '@camunda8', 'cli', 'dist', 'index.js');
    return { command: process.execPath, args: [main] };
  }).catch((error: unknown) => {
    if (!String(error).includes('ETARGET')) throw error;
    console.log('Skipped c8ctl: the registry lacks a package that it depends on');
    return undefined;
  });
}

/** `main.js` of the previous release, built from the history of this repository; undefined in a clone without that history. */
export async function releasedServer(): Promise<string | undefined> {
  const hasHistory = await execute('git', ['cat-file', '-e', RELEASED_COMMIT], REPOSITORY).then(
    () => true,
    () => false,
  );
  if (!hasHistory) return undefined;
  const built = await cached(`grevy-${RELEASED_COMMIT}`, undefined, async (directory) => {
    const archive = join(directory, 'source.tar');
    await execute('git', ['archive', '--output', archive, RELEASED_COMMIT], REPOSITORY);
    await execute('tar', ['-xf', archive], directory);
    for (const [command, ...args] of RELEASE_BUILD) await execute(command, args, directory);
  });
  return join(built, 'packages', 'grevy', 'dist', 'main.js');
}

async function mavenProgram(
  name: string,
  source: string,
  settings: readonly string[],
  mainClass: string,
): Promise<Program> {
  const built = await cached(name, source, async (directory) => {
    const goals = ['compile', 'dependency:build-classpath', `-Dmdep.outputFile=${directory}/classpath`];
    const build = (mode: readonly string[]): Promise<void> =>
      maven([...mode, ...settings, `-Ddriver.directory=${directory}`, ...goals], source);
    // Offline first: a network that is slow or missing does not matter once everything is there.
    await build(['-o']).catch(() => build([]));
  });
  const dependencies = (await readFile(join(built, 'classpath'), 'utf8')).trim();
  const classpath = `${join(built, 'classes')}:${dependencies}`;
  const quickStart = ['-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-Xshare:auto', '-Xmx256m'];
  return { command: 'java', args: [...quickStart, '-cp', classpath, mainClass] };
}

/** Tests written with zeebe-process-test, which pom.xml names. */
export function javaProcessTests(): Promise<Program | undefined> {
  const source = fileURLToPath(new URL('./drivers/zeebe-process-test/', import.meta.url));
  return available('zeebe-process-test', ['java', 'mvn'], () =>
    mavenProgram('process-tests', source, [], 'io.grevy.testing.ShippingTests'),
  );
}

/** A program that uses Camunda Process Test or the Spring starter of that version. */
export function camundaProcessTests(
  version: string,
  mainClass: 'ProcessTests' | 'DefaultAddresses',
): Promise<Program | undefined> {
  const source = fileURLToPath(new URL('./drivers/camunda-process-test/', import.meta.url));
  const settings = [`-Dcamunda.version=${version}`];
  return available(`Camunda Process Test ${version}`, ['java', 'mvn'], () =>
    mavenProgram(`camunda-process-test-${version}`, source, settings, `io.grevy.testing.${mainClass}`),
  );
}

/** A Spring Boot application with that starter, which prints the number of partitions that its client sees. */
export function springStarter(artifact: string, version: string): Promise<Program | undefined> {
  const source = join(DRIVERS, 'spring-starter');
  const settings = [`-Dstarter.artifact=${artifact}`, `-Dstarter.version=${version}`];
  return available(`the Spring starter ${version}`, ['java', 'mvn'], () =>
    mavenProgram(`spring-starter-${version}`, source, settings, 'io.grevy.clients.PartitionCount'),
  );
}

/** The driver of pyzeebe, whose version requirements.txt names, in an environment of its own. */
export function pythonDriver(): Promise<Program | undefined> {
  return pythonProgram('pyzeebe', 'python');
}

/** The same for the Python client of the API `/v2`. */
export function pythonRestDriver(): Promise<Program | undefined> {
  return pythonProgram('camunda-orchestration-sdk', 'python-rest');
}

/** The same for its version 10, which is made for Camunda 8.10. */
export function pythonRest10Driver(): Promise<Program | undefined> {
  return pythonProgram('camunda-orchestration-sdk 10', 'python-rest-10');
}

/** A program that discovers processes with pm4py. */
export function processMiner(): Promise<Program | undefined> {
  return pythonProgram('pm4py', 'pm4py');
}

function pythonProgram(client: string, name: string): Promise<Program | undefined> {
  const source = join(DRIVERS, name);
  return available(client, ['python3'], async () => {
    const built = await cached(name, join(source, 'requirements.txt'), async (directory) => {
      // Inside the repository, a version manager follows .python-version.
      await execute('python3', ['-m', 'venv', directory], source);
      const pip = ['-m', 'pip', 'install', '-q', '--disable-pip-version-check', '--no-compile'];
      await execute(
        join(directory, 'bin', 'python'),
        [...pip, '-r', join(source, 'requirements.txt')],
        directory,
      );
    });
    return { command: join(built, 'bin', 'python'), args: [join(source, 'driver.py')] };
  });
}

async function available(
  client: string,
  tools: readonly string[],
  build: () => Promise<Program>,
): Promise<Program | undefined> {
  for (const tool of tools) {
    if (await isInstalled(tool)) continue;
    console.log(`Skipped ${client}: '${tool}' is not installed`);
    return undefined;
  }
  return build();
}

export async function isInstalled(tool: string): Promise<boolean> {
  const directories = (process.env['PATH'] ?? '').split(':');
  const found = await Promise.allSettled(directories.map((directory) => stat(join(directory, tool))));
  return found.some(({ status }) => status === 'fulfilled');
}

/** The directory that the build has filled, now or earlier; another one when the sources change. */
async function cached(
  name: string,
  source: string | undefined,
  build: (directory: string) => Promise<void>,
): Promise<string> {
  return cachedTool(source === undefined ? name : `${name}-${await fingerprint(source)}`, build);
}

async function fingerprint(source: string): Promise<string> {
  const hash = createHash('sha256');
  const files = (await stat(source)).isFile()
    ? [source]
    : (await readdir(source, { recursive: true, withFileTypes: true }))
        .filter((entry) => entry.isFile())
        .map((entry) => join(entry.parentPath, entry.name))
        .sort();
  for (const file of files) hash.update(await readFile(file));
  return hash.digest('hex').slice(0, 12);
}
