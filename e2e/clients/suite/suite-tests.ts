// Declares tests for the calls and features that a client has.
import { it } from 'vitest';
import type { ClientDefinition, Feature, Rpc } from '@grevy/test-support/clients/client';
import type { Scene } from './scene.js';

export interface Needs {
  readonly rpcs?: readonly Rpc[];
  readonly features?: readonly Feature[];
}

export class SuiteTests {
  constructor(
    private readonly definition: ClientDefinition,
    private readonly scene: () => Scene,
  ) {}

  /** A test of calls that the client may have or not. These tests share a server, so they run one at a time. */
  it(title: string, needs: Needs, test: (scene: Scene) => Promise<void>): void {
    if (this.has(needs)) it(title, { concurrent: false }, () => test(this.scene()));
  }

  has({ rpcs = [], features = [] }: Needs): boolean {
    return (
      rpcs.every((rpc) => this.definition.rpcs.includes(rpc)) &&
      features.every((feature) => this.definition.features.includes(feature))
    );
  }
}
