import assert from 'node:assert/strict';
import { test } from 'node:test';
import { attachedKeysText } from '../../main/resources/io/quorate/http/page/deletion.js';
import { atLeast, clientName, keyText, printable } from '../../main/resources/io/quorate/http/page/format.js';
import { learnNames, shortName, withShortNames } from '../../main/resources/io/quorate/http/page/names.js';
import { largestText, laterNamesText } from '../../main/resources/io/quorate/http/page/omissions.js';

test('names are as short as they can be while they differ', () => {
  learnNames(['a.quorate.svc:8080', 'b.quorate.svc:8081']);
  assert.equal(withShortNames('a.quorate.svc:8080 voted for b.quorate.svc:8081.'), 'a voted for b.');
  assert.equal(withShortNames('remove http://a.quorate.svc:8080'), 'remove http://a.quorate.svc:8080');
  learnNames(['a.quorate.svc:8082']);
  assert.equal(shortName('a.quorate.svc:8080'), 'node 8080');
  learnNames(['c.quorate.svc:8080']);
  assert.equal(shortName('a.quorate.svc:8080'), 'a.quorate.svc:8080');
});

test('a key cannot hide or reorder text', () => {
  assert.equal(printable('é\n\u202etxt\u200b'), 'é\\u000a\\u202etxt\\u200b');
});

test('keys that differ only in spaces look different', () => {
  const keys = ['a b', 'a  b', ' a b', 'a b ', 'a\u00a0b', 'a␣␣b', 'a / b'];
  assert.deepEqual(keys.map(keyText), ['a b', 'a␣␣b', '␣a b', 'a b␣', 'a\\u00a0b', 'a\\u2423\\u2423b', 'a␣/␣b']);
});

test("a lease's delete counts the keys that it cannot name", () => {
  const holders = { held: true, confirmed: true, restricted: false, holder: null, waiting: 0, waiters: [] };
  /** @param {object} fields */
  const text = fields => attachedKeysText({ ok: true, body: { ...holders, ...fields } });
  assert.equal(text({ attached_keys: 0 }), '');
  assert.match(text({ attached_keys: 12, attached: ['a'] }), /its 12 attached keys .*: “a” and 11 more\.$/);
  assert.match(text({ attached_keys: 0, restricted: true }), /outside your token's prefix/);
  assert.match(attachedKeysText({ ok: false, problem: 'no response' }), /not known/);
});

test("a forwarder's address is not shown as the client's", () => {
  assert.equal(clientName({ name: 'shop', address: '10.0.0.7' }), 'shop at 10.0.0.7');
  assert.equal(clientName({ name: 'shop', address: '10.0.0.2', forwarded: true }), 'shop via 10.0.0.2');
});

test('a lower bound is never rounded up', () => {
  assert.deepEqual(
    [999.9, 9990, 88_900, 179_000, 10_700_000].map(atLeast),
    ['999 ms', '9.9 s', '88 s', '2 min', '2 h'].map(text => `at least ${text}`),
  );
});

test('a list that ends early says so, and names the folders that follow', () => {
  assert.equal(laterNamesText('', ['a/'], ['a/']), '');
  assert.equal(laterNamesText('k49', ['a/'], []), 'The list ends at “k49”. Select More for later keys and folders.');
  assert.match(laterNamesText('k49', ['a/'], ['z/', 'a/', 'deleted/', 'users/']), /such as “users\/”, “z\/”\.$/);
  assert.doesNotMatch(largestText(50), /Only/);
  assert.match(largestText(51), /Only 50 of the folders/);
});
