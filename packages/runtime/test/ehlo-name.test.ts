import { expect, it } from 'vitest';
import { defaultEhloName, isEhloName } from '../src/ehlo-name.js';

it.each([
  ['app.example.org', 'tasks@example.com', 'app.example.org'],
  ['grevy-0', 'tasks@example.com', 'example.com'],
  ['localhost.localdomain', 'tasks@example.com', 'example.com'],
  ['10.0.0.7', 'tasks@bücher.example', 'xn--bcher-kva.example'],
  ['grevy-0', 'root@localhost', 'grevy-0'],
])('on the host %s, mail from %s greets as %s', (host, sender, name) => {
  expect(defaultEhloName(sender, host)).toBe(name);
});

it('takes only domains and address literals', () => {
  const names = ['mail.example.com', '[192.0.2.1]', '[IPv6:2001:db8::1]', '', 'a b', 'a\r\nRSET'];

  expect(names.filter(isEhloName)).toEqual(names.slice(0, 3));
});
