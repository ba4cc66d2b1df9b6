/** Checks whether the user has the permission to repair a kind of problem, or has to ask an operator. */
import type { ListedProblem } from '@grevy/api';
import { useContext } from 'preact/hooks';
import { deniedChangeText } from './denial.js';
import { NEEDS } from './needs.js';
import { CurrentUser } from './permissions.js';

export type MayRepair = (kind: ListedProblem['kind']) => boolean;

export function useMayRepair(processId: string | undefined): MayRepair {
  const user = useContext(CurrentUser);
  const needs: Partial<Record<ListedProblem['kind'], typeof NEEDS.moveTokens>> = {
    deadlocks: NEEDS.moveTokens,
    'fast-loops': NEEDS.suspendInstance,
    'banned-instances': NEEDS.cancelInstance,
  };
  return (kind) => deniedChangeText(user, needs[kind]?.(processId) ?? []) === undefined;
}
