/**
 * Starts a rotation when a process gets a new cluster secret. The new secret comes either from a setting at startup, or from a
 * change to the secret's file.
 */
import { readFile } from 'node:fs/promises';
import { decodeText } from '@grevy/protocol/text';
import type { Runtime } from '@grevy/protocol';
import type { MemberSettings } from '../cluster-settings.js';
import { MIN_SECRET_LENGTH, SECRET_FILE_PERIOD_MS } from '../limits.js';
import { repeatUntilClosed } from '../nats/repeat-until-closed.js';
import { onlyPassword, routePassword, type RoutePasswords } from './route-passwords.js';
import type { RotatedServer, SecretRotation } from './secret-rotation.js';

export class ClusterSecret {
  /** The password for NATS routes that is derived from the newest cluster secret. */
  #wanted: string;
  #newestSecret: string | undefined;
  #rotated: RotatedServer | undefined;
  #rotation: SecretRotation | undefined;
  #isFileUnusable = false;

  constructor(
    private settings: MemberSettings,
    private readonly runtime: Runtime,
  ) {
    this.#wanted = routePassword(settings.clusterName, settings.secret, settings.restoreId);
  }

  /** Whether a rotation is in progress; undefined if this process has never been given a new secret. */
  get isRotating(): boolean | undefined {
    return this.#rotation && !this.#rotation.isFinished;
  }

  /** The route passwords with which the `nats-server` starts. */
  async initialPasswords(): Promise<RoutePasswords> {
    const rotation = await this.#rotationTo(this.settings.nextSecret);
    return rotation?.initialPasswords() ?? onlyPassword(this.#wanted);
  }

  /**
   * Restarts the `nats-server` with the route passwords that are derived from another restore ID. An unfinished rotation of the
   * secret starts again from its beginning.
   */
  async moveTo(
    restoreId: string | undefined,
    restart: (passwords: RoutePasswords) => Promise<void>,
  ): Promise<void> {
    const secret = this.isRotating === false ? this.#newestSecret : this.settings.secret;
    this.settings = { ...this.settings, ...(secret !== undefined && { secret }), restoreId };
    this.#wanted = routePassword(this.settings.clusterName, secret, restoreId);
    this.#rotation?.close();
    this.#rotation = undefined;
    const rotation = await this.#rotationTo(this.#newestSecret);
    await restart((await rotation?.initialPasswords()) ?? onlyPassword(this.#wanted));
    if (this.#rotated !== undefined) rotation?.start(this.#rotated);
  }

  /**
   * Starts any pending rotation, and watches the secret's file for a new secret. Call this once, when the `nats-server` is
   * running.
   */
  follow(rotated: RotatedServer, closed: AbortSignal): void {
    const { secretFile, nextSecret } = this.settings;
    this.#rotated = rotated;
    this.#rotation?.start(rotated);
    closed.addEventListener('abort', () => this.#rotation?.close());
    if (secretFile === undefined || nextSecret !== undefined) return;
    repeatUntilClosed(SECRET_FILE_PERIOD_MS, { runtime: this.runtime, closed }, async () => {
      const rotation = await this.#rotationTo(await this.#read(secretFile, rotated.log));
      if (!closed.aborted) rotation?.start(rotated);
    });
  }

  async #read(file: string, log: RotatedServer['log']): Promise<string | undefined> {
    const secret = await readFile(file)
      .then((bytes) => decodeText(bytes).trim())
      .catch(() => '');
    const isUnusable = secret.length < MIN_SECRET_LENGTH;
    if (isUnusable && !this.#isFileUnusable) {
      log(
        `${file} cannot be read or has fewer than ${MIN_SECRET_LENGTH} characters. The cluster secret stays as it is.`,
      );
    }
    this.#isFileUnusable = isUnusable;
    return isUnusable ? undefined : secret;
  }

  /**
   * Creates the rotation to a secret, which replaces any unfinished rotation.
   * @returns undefined if the secret is not new
   */
  async #rotationTo(secret: string | undefined): Promise<SecretRotation | undefined> {
    if (secret === undefined) return undefined;
    const { settings, runtime } = this;
    const wanted = routePassword(settings.clusterName, secret, settings.restoreId);
    if (wanted === this.#wanted) return undefined;
    const { SecretRotation } = await import('./secret-rotation.js');
    this.#rotation?.close();
    const accepted = this.#rotation?.accepted ?? this.#wanted;
    const former = accepted === this.#wanted ? ([accepted] as const) : ([accepted, this.#wanted] as const);
    this.#wanted = wanted;
    this.#newestSecret = secret;
    this.#rotation = new SecretRotation({ settings, runtime, wanted, former });
    return this.#rotation;
  }
}
