import assert from 'node:assert/strict';
import { test } from 'node:test';
import { changeDespiteRenewals } from '../../main/resources/io/quorate/http/page/renewals.js';

/** @import { TestContext } from 'node:test' */
/** @import { Entry } from '../../main/resources/io/quorate/http/page/types.js' */

/** @typedef {keyof typeof WRITES} Write */

/** What other clients do to the lock that the user has seen. */
const WRITES = {
  renew: { value: 'holder', expires_at_ms: 1 },
  replace: { value: 'other', expires_at_ms: 1 },
  persist: { value: 'holder' },
  release: null,
};

const SEEN = { key: 'lock', epoch: 1, version: 0, ...WRITES.renew };

/** A node with one key. The write at index i of its history has version i + 1. */
class FakeNode {
  /** @type {Write[]} */
  history = [];

  /** @type {'whole' | 'gone' | 'cut'} */
  watches = 'whole';

  /** @param {TestContext} context */
  constructor(context) {
    context.mock.method(globalThis, 'fetch', (/** @type {string} */ path) => Promise.resolve(this.#respond(path)));
  }

  /** @param {string} path */
  #respond(path) {
    const { pathname, searchParams } = new URL(path, 'http://node/');
    if (pathname === '/v1/watch') {
      return this.#watch(Number(searchParams.get('after')?.split('.')[1]));
    }
    const fields = WRITES[this.history.at(-1) ?? 'renew'];
    const entry = { key: 'lock', epoch: 1, version: this.history.length, ...fields };
    return Response.json(entry, { status: fields ? 200 : 404 });
  }

  /** @param {number} after */
  #watch(after) {
    if (this.watches === 'gone') {
      return Response.json({}, { status: 410 });
    }
    const events = this.history.map((write, index) => {
      const data = JSON.stringify({ key: 'lock', epoch: 1, version: index + 1, ...WRITES[write] });
      return `id: 1.${index + 1}\nevent: ${write === 'release' ? 'delete' : 'put'}\ndata: ${data}\n\n`;
    });
    return new Response(events.slice(after, this.watches === 'cut' ? -1 : undefined).join(''));
  }

  /** @param {(attempt: number) => Write[]} overtaking the writes that arrive just before each attempt */
  async statusOfChange(overtaking) {
    let attempt = 0;
    const { response } = await changeDespiteRenewals(SEEN, (/** @type {Entry} */ entry) => {
      this.history.push(...overtaking(attempt++));
      return Promise.resolve({ status: entry.version === this.history.length ? 200 : 412 });
    });
    return response.status;
  }
}

/**
 * @param {number} length
 * @returns {Write[][]}
 */
function historiesOf(length) {
  const writes = /** @type {Write[]} */ (Object.keys(WRITES));
  return length === 0 ? [[]] : historiesOf(length - 1).flatMap(history => writes.map(write => [...history, write]));
}

test('a change passes renewals, and no other write', async context => {
  const node = new FakeNode(context);
  for (const history of [0, 1, 2, 3].flatMap(historiesOf)) {
    for (let split = 1; split <= Math.max(1, history.length); split++) {
      node.history = [];
      const parts = [history.slice(0, split), history.slice(split)];
      const status = await node.statusOfChange(attempt => parts[attempt] ?? []);
      assert.equal(status, history.every(write => write === 'renew') ? 200 : 412, parts.join(' then '));
    }
  }
});

test('a change fails if the history cannot show that the lock was only renewed', async context => {
  const node = new FakeNode(context);
  for (const watches of /** @type {const} */ (['gone', 'cut'])) {
    node.history = ['renew', 'renew'];
    node.watches = watches;
    assert.equal(await node.statusOfChange(() => []), 412, watches);
  }
});

test('a change ends even if a renewal overtakes every attempt', async context => {
  assert.equal(await new FakeNode(context).statusOfChange(() => ['renew']), 412);
});

test('a change with an unknown outcome is not sent again', async context => {
  new FakeNode(context).history = ['renew'];
  const change = context.mock.fn(() => Promise.resolve({ status: 0 }));
  await changeDespiteRenewals(SEEN, change);
  assert.equal(change.mock.callCount(), 1);
});
