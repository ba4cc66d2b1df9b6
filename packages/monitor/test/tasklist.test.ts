// The logic of the task list, without a browser.
import { delayed, NOW, pass, rejected, renderHook, serve } from './mock-page.js';
import { describe, expect, it, vi } from 'vitest';
import { addressOf, placeholderOf, referenceOf } from '../src/forms/documents.js';
import { withNamesOfPeople } from '../src/forms/named-people.js';
import { tell, useShown } from '../src/parts/stage.js';
import { Rejection } from '../src/server/request.js';
import { pagesOf, usePasswordProblem } from '../src/sign-in/pages.js';
import { missingPermissionOf } from '../src/sign-in/permissions.js';
import { draftKeys } from '../src/sign-in/personal-storage.js';
import { TASKLIST, toStartForm } from '../src/tasklist/address.js';
import { addNote, changeEach, newNoteName } from '../src/tasklist/commands.js';
import { formatAge, formatDate, formatDay, isAhead, morningIn } from '../src/tasklist/dates.js';
import { removeOldDrafts, useDraft } from '../src/tasklist/drafts.js';
import { chooseLanguage, startLanguage } from '../src/tasklist/language.js';
import { isNarrowed, listIn, requestFilterOf, toList } from '../src/tasklist/list-address.js';
import {
  mayClaim,
  mayReadAllTasks,
  maySeeWorkload,
  mayUpdate,
  needsToComplete,
} from '../src/tasklist/permissions.js';
import { formatProblem } from '../src/tasklist/problems.js';
import { rememberedRequests, rememberRequest } from '../src/tasklist/requests/remembered-requests.js';
import { showStarted } from '../src/tasklist/requests/started.js';
import { useCompletion } from '../src/tasklist/use-completion.js';
import { useInbox, useView } from '../src/tasklist/use-inbox.js';
import { texts } from '../src/texts/texts.js';

const TASK = {
  userTaskKey: '1',
  processDefinitionId: 'order',
  state: 'CREATED',
  assignee: null,
  candidateUsers: ['ben'],
  candidateGroups: ['legal', 'sales'],
};
const ANA = { username: 'ana', groups: ['sales'] };
const { problems } = texts;

describe('the inbox', () => {
  const list = {
    view: 'all',
    search: 'a&b',
    sort: 'oldest',
    page: 3,
    filters: {
      process: 'order',
      task: 'Review',
      group: null,
      assignee: 'ben',
      due: 'today',
      priority: 'high',
    },
  };

  it('keeps every setting in its address, but no filter that the view lacks', () => {
    const query = new URLSearchParams(toList(list, ''));
    const plain = listIn(new URLSearchParams('page=0&sort=x&task='), 'mine');
    expect(listIn(query, 'all')).toEqual(list);
    expect(listIn(query, 'done').filters).toEqual({ ...list.filters, assignee: undefined, due: undefined });
    expect(toList(plain, '')).toBe('?view=mine');
    expect(
      [plain, { ...plain, search: 'a' }, { ...plain, filters: { task: undefined, group: null } }].map(
        isNarrowed,
      ),
    ).toEqual([false, true, true]);
  });

  it.each([
    [{}, {}],
    [
      list.filters,
      {
        processDefinitionId: 'order',
        taskName: 'Review',
        hasCandidateGroup: false,
        assignee: 'ben',
        dueBefore: '2026-06-10T22:00:00.000Z',
        minPriority: 51,
      },
    ],
    [
      { group: 'sales', assignee: null, due: 'overdue' },
      { candidateGroup: 'sales', hasAssignee: false, isOverdue: true },
    ],
    [
      { due: 'week', priority: 'low' },
      { dueBefore: '2026-06-17T22:00:00.000Z', maxPriority: 49 },
    ],
  ])('sends the filters %j', (filters, sent) => {
    expect(requestFilterOf(filters)).toStrictEqual(sent);
  });

  it('asks for its page, and keeps the rows when a refresh fails, but not for another page', async () => {
    const requests = serve(() => ({ items: [TASK] }));
    const state = await renderHook(useInbox, list, ANA);
    expect(requests[0].body).toMatchObject({
      ...ANA,
      view: 'all',
      search: 'a&b',
      sort: 'oldest',
      from: 100,
      limit: 50,
    });
    serve(() => rejected(503));
    await pass(60_001);
    expect(state.current).toMatchObject({ inbox: { items: [TASK] }, rejection: { status: 503 } });
    await state.rerender({ ...list, page: 4 }, ANA);
    expect(state.current.inbox).toBeUndefined();
  });

  it('searches completed tasks in steps, and begins another search with the first step', async () => {
    const requests = serve(() => ({ items: [TASK] }));
    const done = { ...list, view: 'done' };
    const state = await renderHook(useInbox, done, ANA);
    for (let step = 0; step < 3; step += 1) {
      state.current.searchOlder();
      await state.rerender(done, ANA);
    }
    expect(state.current.searchOlder).toBeUndefined();
    await state.rerender({ ...done, search: 'c' }, ANA);
    await state.rerender({ ...done, search: '' }, ANA);
    expect(requests.map(({ line }) => line.split('=')[1] ?? 'all').join()).toBe('300,3000,30000,all,300,all');
  });

  it.each([
    [1, [TASK], 'groups'],
    [0, [TASK], 'all'],
    [0, [], 'mine'],
  ])('opens the first view that has tasks (%#)', async (totalItems, items, view) => {
    serve(() => ({
      items,
      counts: { mine: { totalItems: 0 }, groups: { totalItems }, later: { totalItems } },
    }));
    expect((await renderHook(useView, undefined, ANA)).current).toBe(view);
    const requests = serve(() => ({}));
    expect([(await renderHook(useView, 'done', ANA)).current, requests]).toEqual(['done', []]);
  });

  it('counts days in the time zone of the reader', () => {
    const dates = ['2026-06-10T11:57Z', '2026-06-09T22:30Z', '2026-06-08T00:00Z'];
    expect(dates.map(formatDay)).toEqual(['today 13:57', 'today 00:30', '2 days ago']);
    expect(dates.map(formatAge).join()).toMatch(/^3 mins?,13 hrs?,2 days$/);
    expect([null, dates[0], '2026-06-11'].map(isAhead)).toEqual([false, false, true]);
    expect(['2026-06-10T11:00Z', '2026-06-09T12:00Z'].map(formatAge)).toEqual(['1 hr', '1 day']);
    expect([formatDay, formatAge, formatDate].map((format) => format(new Date(0).toISOString())).join()).toBe(
      '–,–,–',
    );
    expect(morningIn(1)).toBe('2026-06-11T08:00');
  });
});

describe('completing a task', () => {
  const CLAIM = { line: 'POST /user-tasks/1/assignment', body: { assignee: 'ana', allowOverride: false } };
  const COMPLETE = { line: 'POST /user-tasks/1/completion', body: { variables: { a: 1 } } };

  async function submitted({ assignee = null, claimsFirst = true, edits = 0 }) {
    const onCompleted = vi.fn();
    const hook = await renderHook(useCompletion, { ...TASK, assignee }, 'ana', claimsFirst, onCompleted);
    for (let edit = 0; edit < edits; edit++) hook.current.onEdit();
    const click = () => hook.current.submit((send) => send(COMPLETE.body));
    await Promise.all([click(), click(), pass()]);
    await pass(100);
    return { ...hook.current, completions: onCompleted.mock.calls.length };
  }

  it.each([
    [{}, [CLAIM, COMPLETE]],
    [{ edits: 2 }, [CLAIM, COMPLETE]],
    [{ edits: 1, assignee: 'ana' }, [COMPLETE]],
    [{ edits: 1, claimsFirst: false }, [COMPLETE]],
  ])('with %j sends each command once, also after a double click', async (given, sent) => {
    const requests = serve(() => ({}));
    expect(await submitted(given)).toMatchObject({ completions: 1, isPending: true });
    expect(requests).toMatchObject(sent);
  });

  it.each([
    ['assignment', () => Promise.reject(new TypeError()), false, problems.lostResponse],
    ['assignment', () => rejected(503), false, problems.unreachable],
    ['completion', () => rejected(403), false, problems.forbidden],
    ['completion', () => rejected(503), true, undefined],
    ['completion', () => Promise.reject(new TypeError()), true, problems.undecided],
  ])(
    'after a failed %s is pending only if the outcome is unknown (%#)',
    async (step, fail, isPending, problem) => {
      serve((path) => (path.endsWith(step) ? fail() : delayed(path.endsWith('/1') ? 1_000 : 0)));
      expect(await submitted({})).toMatchObject({ completions: 0, isPending, problem });
    },
  );

  it('claims at the first edit, and again after somebody else has given it back', async () => {
    const requests = serve(() =>
      rejected(409, "Expected to claim user task with key '1', but it has already been assigned"),
    );
    const hook = await renderHook((assignee) => useCompletion({ ...TASK, assignee }, 'ana', true), null);
    hook.current.onEdit();
    await pass();
    expect(hook.current.problem).toBe(problems.taken);
    await hook.rerender('ben');
    expect(hook.current.problem).toBeUndefined();
    await hook.rerender(null);
    hook.current.onEdit();
    await hook.rerender('ben');
    await Promise.all([hook.current.submit((send) => send({})), pass()]);
    expect([hook.current.problem, requests]).toMatchObject([undefined, [CLAIM, CLAIM, CLAIM]]);
  });

  it('can be repeated, and is reported as done if the server learns of it late', async () => {
    const [task, onCompleted] = [{ ...TASK }, vi.fn()];
    serve((path) => (path.endsWith('completion') ? rejected(504) : task));
    const hook = await renderHook(
      (state) => useCompletion({ ...TASK, state }, 'ana', false, onCompleted),
      'CREATED',
    );
    for (const attempt of ['first', 'second']) {
      void hook.current.submit((send) => delayed(10, {}).then(send));
      await pass();
      expect(hook.current, attempt).toMatchObject({ isPending: true, problem: undefined });
      await pass(10);
      await pass();
      expect(hook.current.problem).toBe(problems.notCompleted);
    }
    task.state = 'COMPLETED';
    await hook.rerender('COMPLETING');
    expect([hook.current.problem, onCompleted.mock.calls.length]).toEqual([undefined, 1]);
  });

  it('stops if somebody else has claimed it', async () => {
    serve((path) =>
      path.endsWith('assignment')
        ? rejected(409, "Expected to claim user task with key '1', but it has already been assigned")
        : {},
    );
    expect(await submitted({ edits: 1 })).toMatchObject({
      completions: 0,
      isPending: false,
      problem: problems.taken,
    });
  });

  it.each([
    ['COMPLETED', 'ana', { completions: 1 }],
    ['COMPLETED', null, { completions: 0 }],
    ['COMPLETED', 'ben', { completions: 0, problem: undefined }],
    ['COMPLETING', 'ana', { completions: 0, isPending: true }],
    ['CREATED', 'ana', { isPending: false, problem: problems.notCompleted }],
  ])('after a timeout goes by the task, which is %s for %s', async (state, assignee, outcome) => {
    serve((path) => (path.endsWith('completion') ? rejected(504) : { state, assignee }));
    expect(await submitted({})).toMatchObject(outcome);
  });
});

const COMPLETION =
  "Command 'COMPLETE' rejected with code 'INVALID_STATE': Completion of the User Task with key '1'";

it.each([
  [409, `${COMPLETION} was denied by Task Listener. Reason to deny: 'Too late'`, problems.denied('Too late')],
  [409, `${COMPLETION} was denied by Task Listener. Reason to deny: ''`, problems.denied('')],
  [409, `${COMPLETION} did not take effect, because the task was canceled`, problems.ended],
  [400, 'Expected the variables to match the form, but a is empty', problems.formMismatch('a is empty', [])],
  [409, "Expected to claim user task with key '1', but it has already been assigned", problems.taken],
  [409, "Expected to assign user task with key '1', but it is in state 'COMPLETING'", problems.busy],
  [404, "Expected to assign user task with key '1', but no such user task was found", problems.ended],
  [404, "No form has the ID 'user task'.", "No form has the ID 'user task'."],
  [
    409,
    "Expected process instance with key '7' to be active, but it is suspended. Resume it first",
    problems.suspended,
  ],
  [403, 'user task', problems.forbidden],
  [404, 'No form.', 'No form.'],
  [409, 'Other.', 'Other.'],
])('explains the rejection %i %s', (status, detail, text) => {
  expect(formatProblem(new Rejection(status, detail))).toBe(text);
});

it.each([
  [[{ ...TASK, assignee: ANA.username }], { caseName: 'A1' }, '/1', 'A1'],
  [[{ ...TASK, assignee: 'somebody else' }], {}, '/requests/7', 'Order'],
  [[], undefined, '/requests', 'Order'],
])(
  'leads from a start to the first own task, or else to the request (%#)',
  async (userTasks, request, to, name) => {
    serve((path) => (path.endsWith('next-step') ? { userTasks } : (request ?? rejected(404))));
    tell(undefined);
    await showStarted('7', 'Order', ANA, () => true);
    expect([location.pathname, rememberedRequests(ANA)]).toEqual([TASKLIST + to, ['7']]);
    expect((await renderHook(useShown)).current.notice.text).toBe(`Started: ${name}. Reference: 7`);
  },
);

it('only links to the request if its user has left the start form meanwhile', async () => {
  serve((path) => (path.endsWith('next-step') ? { userTasks: [] } : {}));
  const before = location.href;
  await showStarted('7', 'Order', ANA, () => false);
  expect(location.href).toBe(before);
  expect((await renderHook(useShown)).current.notice.link.to).toBe(`${TASKLIST}/requests/7`);
});

it('names the tenant in the address of a start form, unless it is the default one', () => {
  const addresses = ['<default>', 'acme'].map((tenantId) =>
    toStartForm({ processDefinitionId: 'a', tenantId }),
  );
  expect(addresses).toEqual([`${TASKLIST}/start/a`, `${TASKLIST}/start/a?tenant=acme`]);
});

it('changes the other tasks if one fails', async () => {
  const change = (isPossible) => (isPossible ? Promise.resolve() : Promise.reject(new Error('No.')));
  expect(await changeEach([true, true], change)).toEqual({ text: texts.actions.changed(2) });
  expect(await changeEach([false, true, true], change)).toEqual({
    text: texts.actions.partlyChanged(2, 1, 'No.'),
  });
  await expect(changeEach([false], change)).rejects.toThrow('No.');
});

it('stores a note in the scope of its task', async () => {
  const requests = serve(() => ({}));
  await addNote({ elementInstanceKey: '5' }, 'ana', 'Called.', newNoteName());
  expect(requests).toMatchObject([{ line: 'PUT /element-instances/5/variables', body: { local: true } }]);
});

it('uploads a file once, and an attached document not at all', async () => {
  const reference = { documentId: 'a/b', contentHash: 'h', metadata: { fileName: 'a.txt' } };
  const requests = serve(() => reference);
  const file = new File(['x'], 'a.txt', { type: 'text/plain' });
  for (const each of [file, file, placeholderOf(reference)])
    expect([each.name, await referenceOf(each)]).toEqual(['a.txt', reference]);
  expect(requests).toHaveLength(1);
  expect(await Promise.all([...requests[0].body.values()].map((part) => part.text()))).toEqual([
    '{"fileName":"a.txt","contentType":"text/plain"}',
    'x',
  ]);
  expect(addressOf(reference)).toMatch(/\/v2\/documents\/a%2Fb\?contentHash=h$/);
});

it('shows the name of a person in the texts of a form, but not in an address or an expression', () => {
  const person = { username: 'ana', name: 'Ana Berg' };
  const field = { type: 'textfield', key: 'by', label: '{{by}}@shop {{other}}', description: '= {{by}}' };
  expect(withNamesOfPeople({ text: 'By {{by}}', components: [field] }, new Map([['by', person]]))).toEqual({
    text: 'By {{if by = _people_[1].username then _people_[1].name else by}}',
    components: [{ ...field, person }],
  });
});

it.each([
  ['PROCESS_DEFINITION UPDATE_USER_TASK order', 'update claim complete'],
  ['PROCESS_DEFINITION UPDATE_USER_TASK refund', ''],
  ['PROCESS_DEFINITION READ_USER_TASK refund', 'readAll workload'],
  ['USER_TASK CLAIM candidateGroups', 'claim complete'],
  ['USER_TASK CLAIM candidateUsers', ''],
  ['USER_TASK READ candidateGroups', 'workload'],
  ['DOCUMENT READ *', ''],
  ['USER_TASK READ *', 'readAll workload'],
  ['COMPONENT ACCESS identity', 'admin'],
  ['COMPONENT ACCESS *', 'operate tasklist admin'],
])('offers to a person with their own tasks and %s: %s', (grant, offers) => {
  const permissions = [grant, 'USER_TASK READ assignee', 'USER_TASK COMPLETE assignee'].map((line) => {
    const [resourceType, permissionType, on] = line.split(' ');
    const isProperty = on in TASK;
    return {
      resourceType,
      permissionType,
      resourceIds: isProperty ? [] : ['other', on],
      properties: isProperty ? ['candidateUsers', on] : [],
    };
  });
  const user = { name: 'ana', groups: ['sales'], permissions };
  const may = {
    update: mayUpdate(user, TASK),
    claim: mayClaim(user, TASK),
    complete: !missingPermissionOf(user, needsToComplete(user, TASK)),
    readAll: mayReadAllTasks(user),
    workload: maySeeWorkload(user),
  };
  expect(
    [
      ...Object.keys(may).filter((name) => may[name]),
      ...pagesOf(user).map(({ component }) => component),
    ].join(' '),
  ).toBe(offers);
  const lacks = missingPermissionOf(user, needsToComplete(user, { ...TASK, assignee: 'ben' }));
  expect(lacks, 'for the task of another person').toBeDefined();
});

describe('the browser keeps', () => {
  const draftOf = async (username: string, form: string) =>
    (await renderHook(useDraft, username, form)).current;

  it('the requests of each typed name', () => {
    for (const key of ['1', '2']) rememberRequest(ANA, key);
    expect([ANA, { username: 'ben' }, { ...ANA, canLogout: true }].map(rememberedRequests)).toEqual([
      ['2', '1'],
      [],
      undefined,
    ]);
  });

  it('a draft for its person and form, until it is discarded or 30 days old', async () => {
    (await draftOf('ana', 'old')).save({ a: 1 });
    vi.setSystemTime(NOW + 31 * 86_400_000);
    (await draftOf('ana', 'new')).save({ a: 2 });
    removeOldDrafts();
    const drafts = [await draftOf('ana', 'new'), await draftOf('ana', 'old'), await draftOf('ben', 'new')];
    expect(drafts.map(({ restored }) => restored?.a)).toEqual([2, undefined, undefined]);
    const draft = await renderHook(useDraft, 'ana', 'new');
    draft.current.save({});
    draft.current.discard();
    await pass();
    expect(draft.current).toMatchObject({ restored: undefined, status: 'untouched' });
    expect(draftKeys()).toEqual([]);
  });
});

it('speaks the chosen language, and otherwise one of the browser', () => {
  chooseLanguage('de');
  expect(location.reload).toHaveBeenCalledOnce();
  startLanguage();
  expect(formatAge('2026-06-08')).toBe('2 Tage');
  localStorage.removeItem('grevy-language');
  startLanguage();
  expect(document.documentElement.lang).toBe('en');
});

it.each([
  ['', ''],
  ['😀😀', texts.signIn.newPassword.tooShort(3)],
  ['abc', undefined],
])('counts the characters of the new password "%s"', async (password, problem) => {
  serve(() => ({ minPasswordLength: 3 }));
  expect((await renderHook(usePasswordProblem, password)).current).toBe(problem);
});

it('accepts no new password while its minimum length is unknown', async () => {
  serve(() => rejected(503));
  expect((await renderHook(usePasswordProblem, 'abc')).current).toBe(texts.signIn.problems.unavailable);
});
