/** Java archives of servers for tests, with all that they need. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { maven } from '../processes/tool-cache.js';

export type MavenArtifact = readonly [group: string, name: string, version: string];

/** Puts the archives into `lib` of the directory. @throws {Error} without Maven or its repository */
export async function copyMavenArtifacts(
  directory: string,
  artifacts: readonly MavenArtifact[],
): Promise<void> {
  await writeFile(join(directory, 'pom.xml'), pom(artifacts));
  await maven(['dependency:copy-dependencies', `-DoutputDirectory=${join(directory, 'lib')}`], directory);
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
