/** What people read when somebody else was quicker; the engine says that it finds no such thing. */
const ALREADY_DONE = [
  [/but no such process (?:instance )?was found/, 'This instance has already ended.'],
  [/but no such job was found/, 'This job is already done.'],
  [/but no such incident was found/, 'This incident is already resolved.'],
] as const;

/** Undefined for every other refusal. */
export function alreadyDoneText(message: string): string | undefined {
  return ALREADY_DONE.find(([found]) => found.test(message))?.[1];
}
