/** The arguments of an exporter, and how they are merged with its defaults (spec 04 §A2 `instantiate`). */
import { DEFAULT_RECORD_FORMAT, parseRecordFormat, type RecordFormat } from '@grevy/protocol';
import { recognizeAcrossCopies } from '@grevy/protocol/across-copies';

export class ExporterConfigurationError extends Error {
  static {
    recognizeAcrossCopies(this, 'ExporterConfigurationError');
  }

  override readonly name = 'ExporterConfigurationError';
}

/** The shape of an exporter's arguments: nested plain objects whose leaves are the default values. */
export type ConfigurationShape = Readonly<Record<string, unknown>>;

export class ExporterConfiguration {
  static {
    recognizeAcrossCopies(this, 'ExporterConfiguration');
  }

  /** The version of the records that the exporter gets (spec 03 §13). */
  readonly recordFormat: RecordFormat;

  /**
   * Creates the configuration of one exporter.
   * @param args the arguments as parsed from the server's configuration
   * @param recordFormat the default format. An argument of that name overrides it if its value is a valid record format.
   */
  constructor(
    readonly id: string,
    readonly args: ConfigurationShape = {},
    recordFormat: RecordFormat = DEFAULT_RECORD_FORMAT,
  ) {
    const argument = Object.entries(args).find(([name]) => name.toLowerCase() === 'recordformat');
    this.recordFormat = parseRecordFormat(argument?.[1]) ?? recordFormat;
  }

  /**
   * Returns the defaults merged with the arguments. Names match regardless of case and dashes, and unknown arguments are ignored.
   * A string is converted if the default is a number or a boolean.
   * @throws {ExporterConfigurationError} if a string cannot be converted to the default's type
   */
  instantiate<Shape extends object>(defaults: Shape): Shape {
    const configuration = structuredClone(defaults);
    overlay(configuration, this.args, this.id, '');
    return configuration;
  }
}

function overlay(target: object, args: object, id: string, path: string): void {
  const byLowerCase = new Map(
    Object.entries(args).map(([name, value]) => [name.toLowerCase(), value as unknown]),
  );
  const withoutDashes = new Map([...byLowerCase].map(([name, value]) => [name.replaceAll('-', ''), value]));
  for (const [name, standard] of Object.entries(target) as [string, unknown][]) {
    const given = byLowerCase.get(name.toLowerCase()) ?? withoutDashes.get(name.toLowerCase());
    if (given === undefined || given === null) continue;
    const place = path === '' ? name : `${path}.${name}`;
    if (isPlainObject(standard)) {
      if (!isPlainObject(given)) throw mismatch(id, place, 'an object', given);
      overlay(standard, given, id, place);
    } else {
      Reflect.set(target, name, converted(given, standard, id, place));
    }
  }
}

function converted(given: unknown, standard: unknown, id: string, place: string): unknown {
  const text = typeof given === 'string' ? given.trim() : given;
  switch (typeof standard) {
    case 'number': {
      const number = typeof text === 'string' && text !== '' ? Number(text) : text;
      if (typeof number !== 'number' || !Number.isFinite(number))
        throw mismatch(id, place, 'a number', given);
      return number;
    }
    case 'boolean': {
      const word = String(text).toLowerCase();
      if (word !== 'true' && word !== 'false') throw mismatch(id, place, 'true or false', given);
      return word === 'true';
    }
    case 'string':
      if (typeof given === 'object') throw mismatch(id, place, 'a string', given);
      return String(given);
    default:
      return given;
  }
}

function mismatch(id: string, place: string, expected: string, given: unknown): ExporterConfigurationError {
  return new ExporterConfigurationError(
    `Expected argument '${place}' of exporter '${id}' to be ${expected}, but was ${JSON.stringify(given)}.`,
  );
}

function isPlainObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
