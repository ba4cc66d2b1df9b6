/** `/actuator/loggers`: the levels of the logs, which can be changed while the server runs (spec 15 §11). */
import {
  json,
  memberOf,
  NO_CONTENT,
  NOT_FOUND,
  type Endpoint,
  type ManagementResponse,
  problem,
} from '../endpoint.js';

/** The log levels, by the names that operators use. */
export const LOGGER_LEVELS = ['OFF', 'ERROR', 'WARN', 'INFO', 'DEBUG', 'TRACE'] as const;
export type LoggerLevel = (typeof LOGGER_LEVELS)[number];

/** The server's loggers. Their names form a hierarchy with dots, and `ROOT` is its top. */
export interface Loggers {
  names(): readonly string[];
  /** Returns a logger's own level, or undefined if it inherits its parent's. */
  configuredLevel(name: string): LoggerLevel | undefined;
  effectiveLevel(name: string): LoggerLevel;
  /** Sets a logger's level. With undefined, the logger inherits its parent's level again. */
  configure(name: string, level: LoggerLevel | undefined): void;
  /** Calls the listener whenever levels have changed. */
  onChange(listener: () => void): void;
}

export function loggers(all: Loggers): Endpoint {
  return {
    id: 'loggers',
    path: '/actuator/loggers',
    methods: ['GET', 'POST'],
    answer({ method, below: [name, ...rest], body }) {
      if (rest.length > 0) return NOT_FOUND;
      if (method === 'POST') return name === undefined ? NOT_FOUND : configure(all, name, body);
      if (name !== undefined) return json(formatLogger(all, name));
      return json({
        levels: LOGGER_LEVELS,
        loggers: Object.fromEntries(all.names().map((each) => [each, formatLogger(all, each)])),
        groups: {},
      });
    },
  };
}

function formatLogger(all: Loggers, name: string) {
  const configuredLevel = all.configuredLevel(name);
  return {
    ...(configuredLevel === undefined ? {} : { configuredLevel }),
    effectiveLevel: all.effectiveLevel(name),
  };
}

function configure(all: Loggers, name: string, body: unknown): ManagementResponse {
  const given = memberOf(body, 'configuredLevel') ?? null;
  const level = LOGGER_LEVELS.find((each) => each === String(given).toUpperCase());
  if (given !== null && level === undefined) {
    return problem(400, `Expected configuredLevel to be null or one of ${LOGGER_LEVELS.join(', ')}.`);
  }
  all.configure(name, level);
  return NO_CONTENT;
}
