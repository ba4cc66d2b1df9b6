/**
 * Manages the server's loggers and their levels. Names are hierarchical and joined by dots. A logger without its own level
 * inherits that of its nearest ancestor, and finally that of ROOT.
 */
import type { LoggerLevel, Loggers } from '@grevy/management';
import type { Logger } from 'pino';
import { MAX_CONFIGURED_LOGGERS } from '../limits.js';
import type { LogSettings } from './log-settings.js';

const ROOT = 'ROOT';
/** The name of the parent of all the server's loggers. */
const PRODUCT = 'grevy';

export class LogLevels implements Loggers {
  readonly #loggers = new Map<string, Logger>();
  readonly #configured = new Map<string, LoggerLevel>();
  readonly #listeners: (() => void)[] = [];

  constructor(
    { level, levels }: Pick<LogSettings, 'level' | 'levels'>,
    private readonly create: (name: string) => Logger,
  ) {
    // The configured level is set on the logger `grevy` as well as on the root logger, as in Zeebe.
    this.#configured.set(PRODUCT, level);
    for (const [name, each] of levels) this.#configured.set(canonical(name), each);
    this.#configured.set(ROOT, level);
  }

  logger(name: string): Logger {
    const existing = this.#loggers.get(name);
    if (existing !== undefined) return existing;
    const logger = this.create(name);
    this.#loggers.set(name, logger);
    logger.level = pinoLevel(this.effectiveLevel(name));
    return logger;
  }

  names(): readonly string[] {
    return [ROOT, ...new Set([...this.#loggers.keys(), ...this.#configured.keys()])]
      .filter((name, index, all) => all.indexOf(name) === index)
      .sort((a, b) => (a === ROOT ? -1 : b === ROOT ? 1 : a < b ? -1 : 1));
  }

  configuredLevel(name: string): LoggerLevel | undefined {
    return this.#configured.get(canonical(name));
  }

  effectiveLevel(name: string): LoggerLevel {
    const parts = canonical(name).split('.');
    for (let length = parts.length; length > 0; length -= 1) {
      const level = this.#configured.get(parts.slice(0, length).join('.'));
      if (level !== undefined) return level;
    }
    return this.#configured.get(ROOT) ?? 'INFO';
  }

  /**
   * Sets a logger's level, or resets it if the level is undefined.
   * @throws RangeError when too many names have levels
   */
  configure(name: string, level: LoggerLevel | undefined): void {
    const known = canonical(name);
    if (level !== undefined) {
      if (!this.#configured.has(known) && this.#configured.size >= MAX_CONFIGURED_LOGGERS) {
        throw new RangeError(
          `${MAX_CONFIGURED_LOGGERS} loggers have levels already (MAX_CONFIGURED_LOGGERS); reset some with null.`,
        );
      }
      this.#configured.set(known, level);
    } else if (known === ROOT) this.#configured.set(ROOT, 'INFO');
    else this.#configured.delete(known);
    for (const [each, logger] of this.#loggers) logger.level = pinoLevel(this.effectiveLevel(each));
    for (const listener of this.#listeners) listener();
  }

  onChange(listener: () => void): void {
    this.#listeners.push(listener);
  }
}

/** Normalizes a logger name, and maps Zeebe's names to the corresponding loggers of Grevy. */
function canonical(name: string): string {
  if (name.toUpperCase() === ROOT) return ROOT;
  return name.replace(/^io\.camunda\.zeebe(?=\.|$)/, PRODUCT);
}

function pinoLevel(level: LoggerLevel): string {
  return level === 'OFF' ? 'silent' : level.toLowerCase();
}
