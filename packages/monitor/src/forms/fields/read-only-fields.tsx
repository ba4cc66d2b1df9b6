/** Inside a read-only or disabled group, form-js lets a person type and then drops the entry. Here such fields are read-only too. */
import type { ComponentChild } from 'preact';
import { useRef } from 'preact/hooks';
import type { NamedPerson } from '../named-people.js';

export interface Props {
  readonly field: { readonly type: string; readonly person?: NamedPerson };
  readonly value: unknown;
  readonly onChange: (update: object) => void;
  readonly readonly: boolean;
  readonly disabled: boolean;
  readonly fieldInstance: { readonly instanceId: string };
  /** form-js passes the properties of a group on to its fields. */
  readonly isInReadOnlyGroup?: boolean;
}

export interface Field {
  (props: Props): ComponentChild;
  readonly config: object;
}

/** @param readOnlyIds gets the instances of the field that a person cannot change, which form-js does not report */
export function inheritingReadOnly(Inner: Field, readOnlyIds: Set<string>): Field {
  function Outer(props: Props) {
    const readonly = props.readonly || props.isInReadOnlyGroup === true;
    const isLocked = readonly || props.disabled;
    readOnlyIds[isLocked ? 'add' : 'delete'](props.fieldInstance.instanceId);
    // A computed field that becomes read-only goes on computing, or it would be sent with an outdated result.
    const onChange = useRef(props.onChange);
    if (!isLocked || props.field.type !== 'expression') onChange.current = props.onChange;
    const { person } = props.field;
    const isNamed = isLocked && person !== undefined && person.username === props.value;
    const value = isNamed ? `${person.name} (${person.username})` : props.value;
    return (
      <Inner
        {...props}
        value={value}
        onChange={onChange.current}
        readonly={readonly}
        isInReadOnlyGroup={isLocked}
      />
    );
  }
  Outer.config = Inner.config;
  return Outer;
}
