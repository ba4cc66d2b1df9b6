/** Java archives of servers for tests, with all that they need. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';

export type MavenArtifact = readonly [group: string, name: string, version: string];

/** @throws {Error} without Maven or its repository */
export async function copyMavenArtifacts(target: string, artifacts: readonly MavenArtifact[]): Promise<void> {
  const directory = await mkdtemp(join(tmpdir(), 'grevy-maven-'));
  const project = join(directory, 'pom.xml');
  await writeFile(project, pom(artifacts));
  const copy = ['dependency:copy-dependencies', `-DoutputDirectory=${target}`];
  await promisify(execFile)('mvn', ['-q', '-B', '-f', project, ...copy]);
  await rm(directory, { recursive: true });
}

function pom(artifacts: readonly MavenArtifact[]): string {
  const dependencies = artifacts.map(
    ([group, name, version]) =>
      `<dependency><groupId>${group}</groupId><artifactId>${name}</artifactId><version>${version}</version></dependency>`,
  );
  return `<project xmlns="http://maven.apache.org/POM/4.0.0"><modelVersion>4.0.0</modelVersion>
<groupId>test</groupId><artifactId>server</artifactId><version>1</version>
<dependencies>${dependencies.join('\n')}</dependencies></project>
`;
}
