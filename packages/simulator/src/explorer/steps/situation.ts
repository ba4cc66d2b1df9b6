/** The current state of the product as step generators see it. They read the engine's state so that most requests are valid. */
import type { ExecutableProcess } from '@grevy/bpmn';
import type { Key, ValueOf } from '@grevy/protocol';
import type { Dice } from '../dice.js';
import type { KeyKind, Keys } from '../keys.js';
import { replayedRowsOf } from '../engine-rows.js';
import type { Product } from '../product.js';
import { tenantIdsOf } from './identity-names.js';

/** A well-formed key of the first partition that no scenario ever issues. */
export const UNKNOWN_KEY = '2251799899999999';

export interface ElementInstance {
  readonly key: Key;
  readonly value: ValueOf<'PROCESS_INSTANCE'>;
}

export class Situation {
  constructor(
    readonly product: Product,
    readonly keys: Keys,
    readonly dice: Dice,
    /**
     * Whether the scenario has many instances, and no restarts or failovers. The scenarios that test imports or limits are like
     * that.
     */
    readonly isCrowded = false,
  ) {}

  get elementInstances(): readonly ElementInstance[] {
    return replayedRowsOf(this.product, (state) => state.elementInstances);
  }

  get processInstances(): readonly ElementInstance[] {
    return this.elementInstances.filter(({ value }) => value.bpmnElementType === 'PROCESS');
  }

  get definitions(): readonly ValueOf<'PROCESS'>[] {
    const rows = replayedRowsOf(this.product, (state) => state.processDefinitions);
    return [...new Map(rows.map(({ key, value }) => [key, value])).values()];
  }

  /** Returns the active element instances of a process instance, without the process instance itself. */
  elementInstancesOf({ key }: ElementInstance): readonly ElementInstance[] {
    return this.elementInstances.filter((each) => each.value.processInstanceKey === key && each.key !== key);
  }

  modelOf({ processDefinitionKey }: { readonly processDefinitionKey: Key }): ExecutableProcess {
    const { product } = this;
    // A deleted definition remains only on the partitions that still run instances of it, so all partitions are searched.
    const partitionId = product.partitionIds.find((id) =>
      product.replayedStateOf(id).processDefinitions.has(processDefinitionKey),
    );
    return product.replayedStateOf(partitionId ?? 1).processModel(processDefinitionKey);
  }

  placeholder(kind: KeyKind, key: Key): string {
    return this.keys.placeholderOf(kind, key) ?? UNKNOWN_KEY;
  }

  placeholderOfInstance({ key, value }: ElementInstance): string {
    return this.placeholder(value.bpmnElementType === 'PROCESS' ? 'processInstance' : 'elementInstance', key);
  }

  /** Returns the placeholder of a random key of these kinds. Its entity may have ended or been deleted. */
  anyKey(...kinds: readonly KeyKind[]): string {
    return this.dice.anyOf(kinds.flatMap((kind) => this.keys.ofKind(kind)))?.placeholder ?? UNKNOWN_KEY;
  }

  anyTenantId(): string {
    return this.dice.oneOf(tenantIdsOf(this.product.installation));
  }
}
