// The text area in which a value is edited, with its encoding, its size and a check of JSON.

import { element, inBytes, setText } from './dom.js';
import { printable } from './format.js';
import { areSameBytes, bytesOf, editableOf, fromBase64, indentJson, jsonProblem, toBase64, toText } from './values.js';

/** @import { Entry } from './types.js' */

export class ValueField {
  #text = element('textarea', {
    rows: 18,
    spellcheck: 'false',
    autocapitalize: 'off',
    placeholder: 'value',
    'aria-label': 'Value',
    'aria-describedby': 'value-facts',
    oninput: () => this.#describe(),
  });

  #encoding = element(
    'select',
    { 'aria-label': 'Encoding of the value', onchange: () => this.#convert() },
    element('option', {}, 'Text'),
    element('option', {}, 'Base64'),
  );

  #indent = element('button', { type: 'button', onclick: () => this.#indentJson() }, 'Indent JSON');
  #facts = element('span', { id: 'value-facts' });

  /** @type {Uint8Array} The stored value, as far as the page knows it. */
  #saved = new Uint8Array();

  element = element(
    'div',
    { class: 'value' },
    this.#text,
    element(
      'div',
      { class: 'value-bar' },
      this.#facts,
      element('div', { class: 'tools' }, this.#indent, this.#encoding),
    ),
  );

  constructor() {
    this.#describe();
  }

  get isEdited() {
    return !this.holds(this.#saved);
  }

  /** @param {Uint8Array} value */
  holds(value) {
    const { bytes } = this.content();
    return bytes !== null && areSameBytes(bytes, value);
  }

  get #isBase64() {
    return this.#encoding.value === 'Base64';
  }

  /** @param {Entry | null} entry the stored value; null if there is none */
  load(entry) {
    this.propose(entry);
    this.markSaved(entry ? bytesOf(entry) : new Uint8Array());
  }

  /** @param {Entry | null} entry a value to show without storing it */
  propose(entry) {
    const { text, isBase64 } = entry ? editableOf(entry) : { text: '', isBase64: false };
    this.#text.value = text;
    this.#encoding.value = isBase64 ? 'Base64' : 'Text';
    this.#describe();
  }

  /** The current text and its bytes, which are null if the text should be Base64 and is not. */
  content() {
    const text = this.#text.value;
    const isBase64 = this.#isBase64;
    return { text, isBase64, bytes: isBase64 ? fromBase64(text) : new TextEncoder().encode(text) };
  }

  /** @param {Uint8Array} stored the user may have typed more since */
  markSaved(stored) {
    this.#saved = stored;
    this.#describe();
  }

  /** Shows the same bytes in the chosen encoding. What is not Base64 was meant as text, and stays as it is. */
  #convert() {
    const { value } = this.#text;
    const bytes = this.#isBase64 ? new TextEncoder().encode(value) : fromBase64(value);
    const convert = this.#isBase64 ? toBase64 : toText;
    const converted = bytes ? convert(bytes) : value;
    if (converted === null) {
      this.#encoding.value = 'Base64';
      this.#describe('These bytes cannot be edited as text. To enter a text, clear the field first');
    } else {
      this.#text.value = converted;
      this.#describe();
    }
  }

  #indentJson() {
    this.#text.value = indentJson(this.#text.value);
    this.#describe();
  }

  #describe(refusal = '') {
    const { text, isBase64, bytes } = this.content();
    const problem = isBase64 ? null : jsonProblem(text);
    const facts = [bytes ? inBytes(bytes.length) : 'not Base64'];
    if (problem !== null) {
      facts.push(problem ? `not valid JSON: ${printable(problem)}` : 'valid JSON');
    }
    if (this.isEdited) {
      facts.push('not written yet');
    }
    setText(this.#facts, refusal || facts.join(' · '));
    this.#facts.className = refusal || problem || !bytes ? 'bad' : 'quiet';
    this.#indent.hidden = problem !== '';
  }
}
