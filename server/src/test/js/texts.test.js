import assert from 'node:assert/strict';
import { test } from 'node:test';
import { clientName, printable } from '../../main/resources/io/quorate/http/page/format.js';
import { learnNames, shortName, withShortNames } from '../../main/resources/io/quorate/http/page/names.js';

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

test("a forwarder's address is not shown as the client's", () => {
  assert.equal(clientName({ name: 'shop', address: '10.0.0.7' }), 'shop at 10.0.0.7');
  assert.equal(clientName({ name: 'shop', address: '10.0.0.2', forwarded: true }), 'shop via 10.0.0.2');
});
