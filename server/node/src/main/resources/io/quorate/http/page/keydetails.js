// When the open key expires, who holds it as a lock or a lease, who waits for it, and who has written or deleted it.

import { byId, counted, element } from './dom.js';
import { atLeast, clientName, duration, printable, timestamp } from './format.js';
import { shortName } from './names.js';
import { inspect, Poller } from './poll.js';
import { render } from './render.js';
import { currentView } from './views.js';
import { keyLink, missingNodes, note, table, withDetail } from './widgets.js';

/** @import { AuditReport, Holders } from './types.js' */

const HOLDER_INTERVAL_MS = 1000;
const AUDIT_INTERVAL_MS = 3000;
const SHOWN_WRITES = 8;
const MINUTE_MS = 60_000;
const UNCONFIRMED = 'The latest write of this key is not confirmed yet, and may never take effect.';
const RESTRICTED = 'Only an administrator sees other clients.';

/** @type {Record<string, string>} */
const OPERATIONS = {
  put: 'Written',
  delete: 'Deleted',
  renew: 'Renewed',
  add: 'Added to',
  delete_prefix: 'Its prefix was deleted',
  expire: 'Expired',
  revoke: 'Deleted with its lease',
};

export class KeyDetails {
  #key = '';
  #revised;

  #pollers = [
    new Poller({
      intervalMs: () => (this.#isVisible() ? HOLDER_INTERVAL_MS : null),
      load: () => inspect('v1/holders', { key: this.#key }),
      arrived: (/** @type {Holders} */ holders) => {
        showHolders(holders);
        this.#revised(holders.revision);
      },
      failed: problem => {
        render(byId('holder'), note(`Whether a client holds this key is not known: ${printable(problem)}`));
        render(byId('waiters'));
      },
    }),
    new Poller({
      intervalMs: () => (this.#isVisible() ? AUDIT_INTERVAL_MS : null),
      load: () => inspect('v1/events', { key: this.#key, limit: String(SHOWN_WRITES) }),
      arrived: showWrites,
      failed: problem => render(byId('key-history'), note(`The recent writes are not known: ${printable(problem)}`)),
    }),
  ];

  /** @param {(revision: string | undefined) => void} revised receives the open key's newest revision, if it exists */
  constructor(revised) {
    this.#revised = revised;
  }

  /** @param {string} key empty to show none */
  show(key) {
    if (key !== this.#key) {
      ['holder', 'waiters', 'key-history'].forEach(id => render(byId(id)));
    }
    this.#key = key;
    byId('key-hint').hidden = key !== '';
    this.#pollers.forEach(poller => poller.restart());
  }

  #isVisible() {
    return this.#key !== '' && currentView() === 'keys';
  }
}

/** @param {Holders} holders */
function showHolders(holders) {
  const { waiters, waiting } = holders;
  const rows = waiters.map(({ client, waiting_ms: ms }, index) => [
    `${index + 1}. ${clientName(client)}`,
    duration(ms),
  ]);
  const isLock = isHeld(holders);
  const description = isLock ? describeHolder(holders) : describeExpiry(holders);
  render(
    byId('holder'),
    ...(description ? [element('h3', {}, headingOf(holders)), description] : []),
    note(holders.confirmed === false ? UNCONFIRMED : ''),
  );
  render(
    byId('waiters'),
    table(['waiting, in order', 'for'], rows, isLock && !holders.new_leader ? 'Nobody waits.' : ''),
    note(isLock && holders.new_leader ? 'The leader is new, so waiting clients may not have returned yet.' : ''),
    note(waiting > rows.length ? `And ${counted(waiting - rows.length, 'more client')}.` : ''),
    note(description && holders.restricted ? RESTRICTED : ''),
  );
}

/**
 * Whether clients use the key as a lock or a lease. A time to live alone does not show that: a cached value has one too.
 * @param {Holders} holders
 */
function isHeld({ waiting, lease, attached_keys: attached = 0, holder }) {
  // The leader knows the exact time only if it has seen a conditional write create the key.
  const wasAcquired = holder?.held_at_least === false;
  return waiting > 0 || attached > 0 || lease !== undefined || wasAcquired;
}

/** @param {Holders} holders */
function headingOf(holders) {
  if (!isHeld(holders)) {
    return 'When it expires';
  }
  return holders.attached_keys || holders.lease !== undefined ? 'Lease' : 'Lock';
}

/** @param {Holders} holders */
function describeExpiry({ holder, expires_in_ms: expiresIn }) {
  if (expiresIn === undefined) {
    return null;
  }
  const setter = holder && `${clientName(holder.client)}, ${duration(holder.renewed_ms_ago)} ago`;
  return withDetail(
    element('strong', {}, `Expires in ${duration(expiresIn)}`),
    setter ? `Time to live set by ${setter}.` : '',
  );
}

/** @param {Holders} holders */
function describeHolder({ held, holder, lease, expires_in_ms: expiresIn, attached_keys: attached }) {
  if (expiresIn === undefined) {
    return note(held ? 'The key does not expire, so it is held until somebody deletes it.' : 'Nobody holds it.');
  }
  const title = element(
    'strong',
    {},
    holder ? `Held by ${clientName(holder.client)}` : 'The holder is not known until its next renewal',
    ...(lease ? [', through the lease ', keyLink(lease)] : []),
  );
  const facts = [
    holder ? heldSince(holder, lease !== undefined) : '',
    holder ? `Renewed ${duration(holder.renewed_ms_ago)} ago.` : '',
    `Expires in ${duration(expiresIn)}.`,
    attached ? `${counted(attached, 'key is', 'keys are')} attached.` : '',
  ];
  return withDetail(title, facts.join(' '));
}

/**
 * @param {NonNullable<Holders['holder']>} holder
 * @param {boolean} isOfLease whether the times are those of the key's lease, which can be far older than the key
 */
function heldSince({ held_ms: heldMs, held_at_least: isLowerBound }, isOfLease) {
  // The seconds would flicker with the delay of each response.
  const since = timestamp(Math.floor((Date.now() - heldMs) / MINUTE_MS) * MINUTE_MS).replace(/:00$/, '');
  const opening = isOfLease ? 'The lease has been held since' : 'Since';
  return isLowerBound
    ? `${opening} ${since} or earlier, for ${atLeast(heldMs)}.`
    : `${opening} ${since}, for ${duration(heldMs)}.`;
}

/** @param {AuditReport} report */
function showWrites({ events, nodes, restricted, truncated, now_ms: now, complete_since_ms: completeSince }) {
  const rows = events
    .filter(event => event.operation !== 'renew')
    .toReversed()
    .map(({ operation, client, revision, outcome, time_ms: time, revert_to: revertTo }) => [
      withDetail(
        `${OPERATIONS[operation] ?? operation}${client ? ` by ${clientName(client)}` : ''}`,
        `revision ${revision}, ${outcome === 'unknown' ? 'outcome unknown' : outcome}${revertTo ? `; quorate revert can go back to ${revertTo}` : ''}`,
      ),
      withDetail(timestamp(time), `${duration(Math.max(0, now - time))} ago`),
    ]);
  const isAudited = nodes.some(node => node.audited);
  const writes = events.length > 0 ? 'write other than renewals' : 'write';
  const noWrites =
    completeSince === undefined || truncated
      ? `No ${writes} is known, but the nodes may have missed some.`
      : `No ${writes} since ${timestamp(completeSince)}.`;
  const whenEmpty = isAudited
    ? `${noWrites} Older writes are in the audit log of the node that led.`
    : `This key is not audited${missingNodes(nodes) ? ' on the nodes that have reported' : ''}. To see who writes and deletes it, add its prefix to AUDIT_PREFIXES on all nodes.`;
  const notes = [
    isAudited && nodes.some(node => node.audited === false) ? 'AUDIT_PREFIXES covers this key only on some nodes.' : '',
    missingNodes(nodes),
    ...nodes
      .filter(node => (node.started_ms ?? 0) > (events.at(-1)?.time_ms ?? Infinity))
      .map(node => `${shortName(node.id)} has started since, so later writes may be only in its audit log.`),
    isAudited && nodes.some(node => node.forgotten)
      ? 'Some writes have left memory, perhaps the latest of this key. See the audit log.'
      : '',
    truncated ? 'For earlier writes, run quorate events with the key.' : '',
    restricted && rows.length > 0 ? RESTRICTED : '',
  ];
  render(
    byId('key-history'),
    element('h3', {}, 'Who wrote it'),
    table(['newest first', 'when'], rows, whenEmpty),
    note(notes.join(' ').trim()),
  );
}
