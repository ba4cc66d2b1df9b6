/**
 * Runs a compiled pattern over a text. It backtracks with an explicit stack, so that neither long texts nor deep patterns
 * overflow the call stack. A step budget ensures that no pattern runs forever.
 * Invariant: each backtracking point stores the length of the undo log, and every later register change is appended to that log.
 * Going back to the point therefore restores the registers exactly.
 */
import { STEPS } from '../costs.js';
import { currentBudget } from '../meter.js';
import { holds, isHighSurrogate, isLowSurrogate, startBefore } from './assertions.js';
import { asciiLower, unicodeFold } from './case-folding.js';
import type { CharSet } from './char-set.js';
import { graphemeLengthAt } from './grapheme-clusters.js';
import { IntStack } from './int-stack.js';
import {
  GRAPHEME_STEPS,
  MAX_OPEN_CHOICES,
  MAX_REPETITIONS,
  MAX_STEPS,
  MAX_STEPS_PER_CHARACTER,
} from './limits.js';
import type { Instruction, Program } from './program.js';
import { RegexBudgetError } from './regex-error.js';
import type { Folding } from './regex-node.js';

/** Starts and ends of the groups (0: the whole match) in UTF-16 units; −1 for a group that took no part. */
export type Groups = Int32Array;

type RepeatSet = Extract<Instruction, { op: 'repeat set' }>;
type LoopTest = Extract<Instruction, { op: 'loop test' }>;

const FAIL = -1;
/**
 * Marks an entry of the backtracking stack as an ordinary alternative. Each entry has four numbers. The last one is either this
 * marker or the progress of a repetition.
 */
const PLAIN = -1;
const CHOICE_SIZE = 4;

export class Matcher {
  readonly #registers: Int32Array;
  /**
   * The backtracking stack. Each choice has four numbers: instruction, position, undo log length, and repetition state or
   * `PLAIN`.
   */
  readonly #choices = new IntStack();
  /** The undo log, which has each changed register with its former value. */
  readonly #undoLog = new IntStack();
  #position = 0;
  #previousMatchEnd = 0;
  readonly #maxSteps: number;
  #stepsLeft: number;

  constructor(
    private readonly program: Program,
    private readonly pattern: string,
    private readonly text: string,
  ) {
    this.#registers = new Int32Array(program.registerCount);
    // The search has its own step limit, because the evaluation's budget is charged only afterwards and so cannot interrupt it. A
    // long text gets a higher limit, but no more than the remaining budget would allow.
    const affordable = (currentBudget()?.steps ?? 0) / STEPS.regexStep;
    this.#maxSteps = Math.max(
      MAX_STEPS,
      Math.floor(Math.min(text.length * MAX_STEPS_PER_CHARACTER, affordable)),
    );
    this.#stepsLeft = this.#maxSteps;
  }

  /** Steps taken so far. */
  get steps(): number {
    return this.#maxSteps - this.#stepsLeft;
  }

  /**
   * Returns the first match at or after `from`.
   *
   * @throws RegexBudgetError
   */
  find(from: number): Groups | undefined {
    const { text, program } = this;
    for (let start = from; start <= text.length; start++) {
      // A match must not begin between the two halves of a surrogate pair, unless the caller starts the search there.
      if (
        start > from &&
        isLowSurrogate(text.charCodeAt(start)) &&
        isHighSurrogate(text.charCodeAt(start - 1))
      ) {
        continue;
      }
      if (!this.#canBeginAt(start)) continue;
      if (this.#matchAt(start)) {
        this.#previousMatchEnd = this.#position;
        const groups = this.#registers.slice(0, 2 * (program.groupCount + 1));
        groups[0] = start;
        groups[1] = this.#position;
        return groups;
      }
    }
    return undefined;
  }

  #canBeginAt(start: number): boolean {
    const { firstChars } = this.program;
    if (firstChars === undefined) return true;
    const first = this.text.codePointAt(start);
    if (first === undefined) return false;
    this.#spend(firstChars.costOf(first));
    return firstChars.has(first);
  }

  #matchAt(start: number): boolean {
    const { instructions } = this.program;
    this.#spend(this.#registers.length >> 4);
    this.#registers.fill(-1);
    this.#choices.truncate(0);
    this.#undoLog.truncate(0);
    this.#position = start;
    let next = 0;
    for (;;) {
      this.#spend(1);
      const instruction = instructions[next];
      if (instruction === undefined || instruction.op === 'match') return true;
      next = this.#run(instruction, next);
      if (next === FAIL) {
        next = this.#goBack();
        if (next === FAIL) return false;
      }
    }
  }

  /** Executes one instruction. Returns the index of the next instruction, or `FAIL`. */
  #run(instruction: Instruction, index: number): number {
    switch (instruction.op) {
      case 'char':
        return this.#takeChar(instruction.codePoint) ? index + 1 : FAIL;
      case 'set':
        return this.#takeMember(instruction.set) ? index + 1 : FAIL;
      case 'repeat set':
        return this.#repeatSet(instruction, index);
      case 'jump':
        return instruction.target;
      case 'try':
        this.#open(instruction.otherwise, this.#position, PLAIN);
        return index + 1;
      case 'group start':
        this.#set(instruction.register, this.#position);
        return index + 1;
      case 'group end':
        this.#set(2 * instruction.group, this.#register(instruction.register));
        this.#set(2 * instruction.group + 1, this.#position);
        return index + 1;
      case 'loop init':
        this.#set(instruction.register, 0);
        return index + 1;
      case 'loop test':
        return this.#testLoop(instruction, index);
      case 'loop enter':
        this.#set(instruction.register, this.#register(instruction.register) + 1);
        this.#set(instruction.register + 1, this.#position);
        return index + 1;
      case 'loop end':
        return this.#position === this.#register(instruction.register + 1)
          ? instruction.exit
          : instruction.test;
      case 'mark':
        this.#set(instruction.register, this.#choices.length);
        this.#set(instruction.register + 1, this.#position);
        return index + 1;
      case 'cut':
        this.#choices.truncate(this.#register(instruction.register));
        return index + 1;
      case 'cut and return':
        this.#choices.truncate(this.#register(instruction.register));
        this.#position = this.#register(instruction.register + 1);
        return index + 1;
      case 'cut and fail':
        this.#choices.truncate(this.#register(instruction.register));
        return FAIL;
      case 'step back':
        this.#openPositionsBefore(index + 1, this.#position, instruction.min, instruction.max);
        return FAIL;
      case 'at mark':
        return this.#position === this.#register(instruction.register + 1) ? index + 1 : FAIL;
      case 'assert':
        if (instruction.assertion === 'grapheme boundary') this.#spend(GRAPHEME_STEPS);
        return holds(instruction.assertion, this.text, this.#position, this.#previousMatchEnd)
          ? index + 1
          : FAIL;
      case 'back-reference':
        return this.#takeGroup(instruction.group, instruction.folding) ? index + 1 : FAIL;
      case 'line break':
        return this.#takeLineBreak(index + 1) ? index + 1 : FAIL;
      case 'grapheme cluster':
        return this.#takeGraphemeCluster() ? index + 1 : FAIL;
      case 'match':
        return index;
    }
  }

  #takeChar(codePoint: number): boolean {
    if (this.text.codePointAt(this.#position) !== codePoint) return false;
    this.#position += codePoint > 0xffff ? 2 : 1;
    return true;
  }

  #takeMember(set: CharSet): boolean {
    const codePoint = this.text.codePointAt(this.#position);
    if (codePoint === undefined) return false;
    this.#spend(set.costOf(codePoint));
    if (!set.has(codePoint)) return false;
    this.#position += codePoint > 0xffff ? 2 : 1;
    return true;
  }

  #repeatSet({ set, min, max, mode }: RepeatSet, index: number): number {
    let count = 0;
    while (count < min && this.#takeMember(set)) count++;
    const leastPosition = this.#position;
    if (count === min && mode !== 'lazy') while (count < max && this.#takeMember(set)) count++;
    if (count < min) return FAIL;
    if (mode === 'lazy' && max > min) {
      this.#open(index, this.#position, Math.min(max - min, MAX_REPETITIONS));
    }
    if (mode === 'greedy' && this.#position > leastPosition) this.#open(index, this.#position, leastPosition);
    return index + 1;
  }

  /** Retries a repetition with one character fewer (greedy) or one more (lazy) than in the previous attempt. */
  #retryRepetition(index: number, detail: number): number {
    const repetition = this.program.instructions[index];
    if (repetition?.op !== 'repeat set') return FAIL;
    if (repetition.mode === 'greedy') {
      this.#position = Math.max(startBefore(this.text, this.#position), detail);
      if (this.#position > detail) this.#open(index, this.#position, detail);
      return index + 1;
    }
    if (!this.#takeMember(repetition.set)) return FAIL;
    if (detail > 1) this.#open(index, this.#position, detail - 1);
    return index + 1;
  }

  #testLoop({ register, min, max, lazy, exit }: LoopTest, index: number): number {
    const count = this.#register(register);
    const enter = index + 1;
    if (count >= max) return exit;
    if (count < min) return enter;
    this.#open(lazy ? enter : exit, this.#position, PLAIN);
    return lazy ? exit : enter;
  }

  /** Pushes a choice for each possible start of a look-behind, so that the nearest start is tried first. */
  #openPositionsBefore(next: number, end: number, min: number, max: number): void {
    this.#spend(Math.min(max, end) - min);
    for (let position = Math.max(end - max, 0); position <= end - min; position++) {
      const isWithinPair =
        isLowSurrogate(this.text.charCodeAt(position)) && isHighSurrogate(this.text.charCodeAt(position - 1));
      if (!isWithinPair) this.#open(next, position, PLAIN);
    }
  }

  #takeGroup(group: number, folding: Folding): boolean {
    const { text } = this;
    if (group > this.program.groupCount) return false;
    const start = this.#register(2 * group);
    if (start < 0) return false;
    const expected = text.slice(start, this.#register(2 * group + 1));
    const actual = text.slice(this.#position, this.#position + expected.length);
    this.#spend(expected.length);
    if (expected !== actual && fold(expected, folding) !== fold(actual, folding)) return false;
    this.#position += expected.length;
    return true;
  }

  /** Consumes a line break. CR LF counts as one, and is split only if the rest of the pattern does not match otherwise. */
  #takeLineBreak(next: number): boolean {
    const unit = this.text.charCodeAt(this.#position);
    const isLineBreak = (unit >= 0x0a && unit <= 0x0d) || unit === 0x85 || unit === 0x2028 || unit === 0x2029;
    if (!isLineBreak) return false;
    this.#position++;
    if (unit === 0x0d && this.text.charCodeAt(this.#position) === 0x0a) {
      this.#open(next, this.#position, PLAIN);
      this.#position++;
    }
    return true;
  }

  #takeGraphemeCluster(): boolean {
    this.#spend(GRAPHEME_STEPS);
    const length = graphemeLengthAt(this.text, this.#position);
    this.#position += length;
    return length > 0;
  }

  #register(index: number): number {
    return this.#registers[index] ?? FAIL;
  }

  #set(register: number, value: number): void {
    // The register's old value is needed only for backtracking, so it is saved only if there is an alternative to go back to.
    if (this.#choices.length > 0) {
      this.#undoLog.push(register);
      this.#undoLog.push(this.#register(register));
    }
    this.#registers[register] = value;
  }

  #open(instruction: number, position: number, detail: number): void {
    if (this.#choices.length >= MAX_OPEN_CHOICES * CHOICE_SIZE) {
      throw new RegexBudgetError('open alternatives', MAX_OPEN_CHOICES, this.pattern);
    }
    this.#choices.push(instruction);
    this.#choices.push(position);
    this.#choices.push(this.#undoLog.length);
    this.#choices.push(detail);
  }

  /** Backtracks to the last open choice. Returns the instruction to continue with, or `FAIL` if no choice is left. */
  #goBack(): number {
    const choices = this.#choices;
    while (choices.length > 0) {
      const detail = choices.pop();
      this.#undo(choices.pop());
      this.#position = choices.pop();
      const instruction = choices.pop();
      const next = detail === PLAIN ? instruction : this.#retryRepetition(instruction, detail);
      if (next !== FAIL) return next;
      this.#spend(1);
    }
    return FAIL;
  }

  #undo(length: number): void {
    const undoLog = this.#undoLog;
    const registers = this.#registers;
    while (undoLog.length > length) {
      const value = undoLog.pop();
      registers[undoLog.pop()] = value;
    }
  }

  #spend(steps: number): void {
    this.#stepsLeft -= steps;
    if (this.#stepsLeft < 0) throw new RegexBudgetError('steps', this.#maxSteps, this.pattern);
  }
}

function fold(text: string, folding: Folding): string {
  if (folding === 'none') return text;
  const foldChar = folding === 'ascii' ? asciiLower : unicodeFold;
  return Array.from(text, (char) => String.fromCodePoint(foldChar(char.codePointAt(0) ?? 0))).join('');
}
