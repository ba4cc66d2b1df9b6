/** Finds the arguments of an exporter that it does not know, which are most likely misspelled or misplaced. */
import { ExporterConfiguration } from '@grevy/exporter-api';
import { parseRecordFormat } from '@grevy/protocol';

/** An exporter has no list of its arguments, but the defaults that it instantiates name them all. */
export class ObservedConfiguration extends ExporterConfiguration {
  readonly #known: (readonly string[])[] = [];

  override instantiate<Shape extends object>(defaults: Shape): Shape {
    this.#known.push(...leafPaths(defaults));
    return super.instantiate(defaults);
  }

  /** One for each unknown argument; none for an exporter that reads `args` by itself. Values may be secrets. */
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
