/** Claiming a task by working on it, and completing it. */
import type { UserTask } from '@grevy/api';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { FormSubmission } from '../forms/form-viewer.js';
import { get, Rejection, Unreachable } from '../server/request.js';
import { useQuery } from '../server/use-query.js';
import { texts } from '../texts/texts.js';
import { claim, complete } from './commands.js';
import { formatProblem } from './problems.js';
import { hasEnded } from './task-facts.js';

/** A gateway or a proxy that responds with one of these does not know what has become of the request. */
const UNDECIDED_STATUSES: ReadonlySet<number> = new Set([502, 503, 504]);

export interface Completion {
  /** Whether it was sent and is not decided yet. */
  readonly isPending: boolean;
  readonly problem: string | undefined;
  /** Claims the task at the first change of its form. */
  readonly onEdit: () => void;
  readonly submit: (collect: () => Promise<FormSubmission>) => Promise<void>;
}

/** @param claimsFirst false for somebody who may complete the task, but may not take it */
export function useCompletion(
  task: UserTask,
  username: string,
  claimsFirst: boolean,
  onCompleted: () => void,
): Completion {
  /** `watching`: the request has timed out or its response was lost, so the task itself has to tell the outcome. */
  const [phase, setPhase] = useState<'idle' | 'sending' | 'watching'>('idle');
  const [problem, setProblem] = useState<string>();
  /** Whether the claim that typing has sent was accepted. */
  const claimed = useRef<Promise<boolean> | undefined>(undefined);
  const isSending = useRef(false);
  const latest = useRef({ task, onCompleted });
  latest.current = { task, onCompleted };

  useEffect(() => {
    // Who has the task is known now, and the page says it.
    claimed.current = undefined;
    setProblem((shown) => (shown === texts.problems.taken ? undefined : shown));
  }, [task.assignee]);

  // What the page knows of the task may be older than the request, so it is read anew.
  const [attempt, setAttempt] = useState(0);
  const { value: watched } = useQuery(phase === 'watching' ? `attempt ${attempt}` : undefined, (signal) =>
    get<UserTask>(`/user-tasks/${task.userTaskKey}`, signal),
  );
  useEffect(() => {
    if (watched === undefined) return;
    setProblem(undefined);
    if (watched.state === 'COMPLETING') return;
    setPhase('idle');
    if (watched.state === 'COMPLETED' && (watched.assignee ?? (claimsFirst ? null : username)) === username)
      onCompleted();
    else if (!hasEnded(watched)) setProblem(texts.problems.notCompleted);
  }, [watched?.state]);
  useEffect(() => {
    // A server that has just started may have reported the task before it knew of the completion.
    if (task.state !== 'COMPLETING' || problem !== texts.problems.notCompleted) return;
    setAttempt((count) => count + 1);
    setPhase('watching');
  }, [task.state]);

  const report = (error: unknown) => {
    const text = formatProblem(error);
    setProblem(text === texts.problems.taken && latest.current.task.assignee !== null ? undefined : text);
  };

  const submit = async (collect: () => Promise<FormSubmission>) => {
    if (isSending.current) return;
    isSending.current = true;
    setPhase('sending');
    setAttempt((count) => count + 1);
    setProblem(undefined);
    let isSent = false;
    try {
      const submission = await collect();
      const isMine = (await claimed.current) ?? latest.current.task.assignee === username;
      if (!isMine && claimsFirst) await claim(task, username);
      isSent = true;
      await complete(task, submission);
      latest.current.onCompleted();
    } catch (error) {
      const isUndecided =
        isSent &&
        (error instanceof Unreachable ||
          (error instanceof Rejection && UNDECIDED_STATUSES.has(error.status)));
      setPhase(isUndecided ? 'watching' : 'idle');
      if (!isUndecided) report(error);
      else if (error instanceof Unreachable) setProblem(texts.problems.undecided);
    } finally {
      isSending.current = false;
    }
  };

  return {
    isPending: phase !== 'idle',
    problem,
    onEdit: () => {
      if (task.assignee === null && claimsFirst)
        claimed.current ??= claim(task, username).then(
          () => true,
          (error: unknown) => {
            report(error);
            return false;
          },
        );
    },
    submit,
  };
}
