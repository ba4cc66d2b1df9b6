// The software bill of materials of a package, in CycloneDX. Scanners find no manifest of a bundled library, so this names them all.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Contrib, Enums, Models, Serialize, Spec, Validation } from '@cyclonedx/cyclonedx-library';
import { PackageURL } from 'packageurl-js';
import parseSpdxExpression from 'spdx-expression-parse';
import { writeGenerated } from './generated-files.mjs';
import { ROOT } from './libraries.mjs';

/** Scanners look for this ending. */
export const SBOM_FILE = 'sbom.cdx.json';

const SPEC = Spec.Spec1dot6;
const { Builders, Factories } = Contrib.FromNodePackageJson;
const builder = new Builders.ComponentBuilder(
  new Factories.ExternalReferenceFactory(),
  new Contrib.License.Factories.LicenseFactory(parseSpdxExpression),
);
const readJson = (path) => JSON.parse(readFileSync(join(ROOT, path), 'utf8'));
const LOCKED = readJson('package-lock.json').packages;

/**
 * @param manifest of the package. Its dependencies are listed as `package-lock.json` resolves them, for every platform.
 * @param bundled the folders of the third-party packages in its bundles, from the root of the clone
 * @param folder of the package in the clone, from which its dependencies are resolved
 */
export function writeSbom(directory, { manifest, bundled, folder }) {
  const bom = new Models.Bom();
  const product = componentOf(manifest, Enums.ComponentType.Application);
  const components = new Map();

  function add(path, dependant, delivery) {
    const found = componentOf(manifestOf(path));
    if (!components.has(found.purl)) components.set(found.purl, found);
    const component = components.get(found.purl);
    dependant.dependencies.add(component.bomRef);
    if ([...component.properties].some(({ value }) => value === delivery)) return;
    component.properties.add(new Models.Property('grevy:delivery', delivery));
    if (delivery === 'installed') addDependencies(path, LOCKED[path], component);
  }

  function addDependencies(path, { dependencies, optionalDependencies }, dependant) {
    for (const name of Object.keys({ ...dependencies, ...optionalDependencies }))
      add(lockedPathOf(name, path), dependant, 'installed');
  }

  for (const path of bundled) add(path, product, 'bundled');
  addDependencies(folder, manifest, product);
  for (const component of components.values()) bom.components.add(component);
  bom.metadata.component = product;
  bom.metadata.tools.components.add(componentOf(manifestOf('node_modules/@cyclonedx/cyclonedx-library')));
  // A release sets the time of its commit, so that building it again gives the same bytes.
  const seconds = process.env.SOURCE_DATE_EPOCH;
  bom.metadata.timestamp = seconds === undefined ? new Date() : new Date(1000 * Number(seconds));
  bom.serialNumber = serialNumberOf(serialized(bom));
  writeGenerated(join(directory, SBOM_FILE), serialized(bom));
}

/** @returns what CycloneDX's schema objects to; null if the text is valid */
export const sbomErrors = (text) => new Validation.JsonStrictValidator(SPEC.version).validate(text);

function componentOf({ name, version, license, homepage, repository, author }, type) {
  const component = builder.makeComponent({ name, version, license, homepage, repository, author }, type);
  component.purl = new PackageURL('npm', component.group, component.name, version).toString();
  component.bomRef.value = component.purl;
  return component;
}

/** The packages of other platforms are not installed, so the lock file describes those. */
function manifestOf(path) {
  if (existsSync(join(ROOT, path, 'package.json'))) return readJson(`${path}/package.json`);
  return { name: path.replace(/^.*node_modules\//, ''), ...LOCKED[path] };
}

/** As Node.js resolves a name: in the nearest `node_modules` that has it. */
function lockedPathOf(name, dependant) {
  for (const parts = dependant.split('/'); ; parts.pop()) {
    const path = [...parts, 'node_modules', name].join('/');
    if (path in LOCKED) return path;
    if (parts.length === 0) throw new Error(`package-lock.json lacks ${name}, which ${dependant} needs.`);
  }
}

function serialized(bom) {
  const serializer = new Serialize.JsonSerializer(new Serialize.JSON.Normalize.Factory(SPEC));
  return serializer.serialize(bom, { sortLists: true, space: 1 });
}

/** A UUID of version 5 in form, made of the content. */
function serialNumberOf(content) {
  const hash = createHash('sha256').update(content).digest('hex');
  return hash.replace(/^(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, 'urn:uuid:$1-$2-5$3-8$4-$5');
}
