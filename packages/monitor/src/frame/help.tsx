/** The keys of the monitor. */
import { type KeyGroups, KeysDialog } from '../parts/keys-dialog.js';

const KEYS: KeyGroups = [
  [
    'Anywhere',
    [
      ['/', 'Search'],
      ['g p', 'Processes'],
      ['g i', 'Incidents'],
      ['g d', 'Decisions'],
      ['Esc', 'Go back or close'],
      ['?', 'Keyboard shortcuts'],
    ],
  ],
  [
    'In lists',
    [
      ['j k', 'Next or previous row'],
      ['Enter', 'Open'],
      ['x', 'Select'],
      ['r', 'Retry'],
    ],
  ],
  [
    'On an instance',
    [
      ['e', 'Next incident'],
      ['r', 'Fix and retry'],
      ['← →', 'Previous or next step in the history'],
      ['n', 'Next step in Play mode'],
    ],
  ],
];

export function helpDialog() {
  return <KeysDialog groups={KEYS} />;
}
