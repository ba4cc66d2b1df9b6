/** The name with which Grevy greets a mail server. Relays reject `[127.0.0.1]` and names without a dot (RFC 5321 §4.1.4). */
import { hostname } from 'node:os';
import { domainToASCII } from 'node:url';

/** Returns whether the text is a domain or an address literal. Any other text could inject an SMTP command. */
export function isEhloName(text: string): boolean {
  return /^([a-z\d-]+(\.[a-z\d-]+)*|\[(IPv6:)?[\da-f.:]+\])$/i.test(text);
}

/** Returns the host name if it is fully qualified, and otherwise, as in a container, the domain of the sender's address. */
export function defaultEhloName(senderAddress: string, host = hostname()): string {
  const domain = domainToASCII(senderAddress.slice(senderAddress.lastIndexOf('@') + 1));
  const names = [host, domain].filter(isEhloName);
  return names.find((name) => /\.(?!local(domain|host)?$)[a-z][^.]*$/i.test(name)) ?? names[0] ?? 'localhost';
}
