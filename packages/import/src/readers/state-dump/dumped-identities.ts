/** The identity data of a dump of Camunda 8.8. Its memberships have numbers instead of types. */
import { type IdentityEntity, idOfEntity, type OwnerType, qualifiedId } from '@grevy/protocol';
import type { BundleItem, Finding } from '../../bundle/bundle-item.js';
import { listed } from '../../records/listed.js';
import { finding } from '../findings.js';

/**
 * The number that a state dump uses for the entity type "tenant". The numbers for tenants and roles were observed in real dumps.
 * The other numbers are guessed from the order of the types in the API.
 */
const TENANT = '-126';
const MEMBER_TYPES: Readonly<Partial<Record<string, OwnerType>>> = {
  '-127': 'USER',
  '-126': 'CLIENT',
  '-125': 'MAPPING_RULE',
  '-124': 'GROUP',
  '-123': 'ROLE',
};

interface Relation {
  readonly isOfTenant: boolean;
  readonly containerId: string;
  readonly memberType: OwnerType;
  readonly memberId: string;
}

/** Collects the identity data of all dumps. Every partition has a copy, so duplicates are merged. */
export class DumpedIdentities {
  readonly #entities = new Map<string, IdentityEntity>();
  readonly #relations = new Map<string, Relation>();

  add(entity: IdentityEntity): void {
    this.#entities.set(idOfEntity(entity), entity);
  }

  addRelation(parts: readonly string[]): void {
    const [containerType, containerId = '', memberNumber = '', memberId = ''] = parts;
    const memberType = MEMBER_TYPES[memberNumber];
    if (memberType === undefined)
      throw new TypeError(`Expected the type of a member, but was ${memberNumber}`);
    this.#relations.set(JSON.stringify(parts), {
      isOfTenant: containerType === TENANT,
      containerId,
      memberType,
      memberId,
    });
  }

  /**
   * Yields the identity data. A membership is omitted if it is unclear whether it refers to a group or a role, because a wrong
   * guess would grant rights.
   */
  *items(): Generator<BundleItem, readonly Finding[]> {
    const has = (type: string, id: string) => this.#entities.has(qualifiedId(type, id));
    const [guessed, omitted]: [string[], string[]] = [[], []];
    for (const entity of this.#entities.values()) yield { kind: 'identity', entity };
    for (const { isOfTenant, ...membership } of this.#relations.values()) {
      const { containerId, memberType, memberId } = membership;
      const candidates = isOfTenant ? (['TENANT'] as const) : (['GROUP', 'ROLE'] as const);
      const [containerType, other] = candidates.filter((type) => has(type, containerId));
      if (containerType === undefined || other !== undefined) {
        omitted.push(`'${memberId}' in '${containerId}'`);
        continue;
      }
      if (!has(memberType, memberId)) guessed.push(`'${memberId}' as a ${memberType} in '${containerId}'`);
      yield { kind: 'identity', entity: { type: 'MEMBERSHIP', value: { ...membership, containerType } } };
    }
    return [
      ...(guessed.length > 0
        ? [`The dump does not confirm the types of these members: ${listed(guessed)}.`]
        : []),
      ...(omitted.length > 0
        ? [
            `The dump does not say whether these are in a group or a role, so they are left out: ${listed(omitted)}.`,
          ]
        : []),
    ].map((reason) => finding('guessed-memberships', reason));
  }
}
