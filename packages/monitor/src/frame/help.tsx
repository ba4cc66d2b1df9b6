/** The help dialog that lists the monitor's keyboard shortcuts. */
import { useContext } from 'preact/hooks';
import { type KeyGroups, KeysDialog } from '../parts/keys-dialog.js';
import { HasPlay } from '../sign-in/offer.js';

const keysOf = (hasPlay: boolean): KeyGroups => [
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
      ...(hasPlay ? [['n', 'Next step in Play mode'] as const] : []),
    ],
  ],
];

export function helpDialog() {
  return <Help />;
}

function Help() {
  return <KeysDialog groups={keysOf(useContext(HasPlay))} />;
}
