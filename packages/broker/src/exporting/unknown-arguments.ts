/** Finds configured arguments that an exporter does not know, which are most likely misspelled or misplaced. */
import { ExporterConfiguration } from '@grevy/exporter-api';
import { parseRecordFormat } from '@grevy/protocol';

/**
 * An exporter configuration that records which arguments the exporter knows. Exporters do not declare their arguments, so the
 * names are taken from the default values that the exporter passes to `instantiate`.
 */
export class ObservedConfiguration extends ExporterConfiguration {
  readonly #known: (readonly string[])[] = [];

  override instantiate<Shape extends object>(defaults: Shape): Shape {
    this.#known.push(...leafPaths(defaults));
    return super.instantiate(defaults);
  }

  /**
   * Returns a warning for each unknown argument, without its value, which may be a secret. An exporter that reads `args` directly
   * gets no warnings.
   */
  warnings(): readonly string[] {
    if (this.#known.length === 0) return [];
    const ownArgs = Object.entries(this.args).filter(
      ([name, value]) => name.toLowerCase() !== 'recordformat' || parseRecordFormat(value) === undefined,
    );
    return leafPaths(Object.fromEntries(ownArgs))
      .filter(
        (given) => !this.#known.some((known) => known.every((name, index) => isSame(name, given[index]))),
      )
      .map((given) => {
        const meant = this.#known.find((known) => isSame(known.at(-1), given.at(-1)));
        const advice = meant === undefined ? '' : ` Did you mean args.${meant.join('.')}?`;
        return `Unknown setting zeebe.broker.exporters.${this.id}.args.${given.join('.')} is ignored.${advice}`;
      });
  }
}

function leafPaths(shape: object): readonly (readonly string[])[] {
  return Object.entries(shape).flatMap(([name, value]: readonly [string, unknown]) => {
    const below =
      typeof value === 'object' && value !== null && !Array.isArray(value) ? leafPaths(value) : [];
    return below.length === 0 ? [[name]] : below.map((path) => [name, ...path]);
  });
}

function isSame(known = '', given = ''): boolean {
  return [given, given.replaceAll('-', '')].some((each) => each.toLowerCase() === known.toLowerCase());
}
