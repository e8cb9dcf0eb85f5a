// Shows the numbered sections of the lab sheet, docs/learn/lab.md, one at a time, and resets the playground.

import { button, element } from './dom.js';
import { act } from './playfeed.js';

/** The path in the repository of the file that a link of the lab sheet names. */
function fileOf(link) {
  return new URL(link, 'file:///docs/learn/lab.md').pathname.slice(1);
}

/** Renders Markdown's code, emphasis and links. A link only names its file, as the playground has no other docs. */
function inline(text) {
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*|\*[^*]+\*|\[[^\]]+\]\([^)]+\))/).map((part, index) => {
    if (index % 2 === 0) return part;
    if (part.startsWith('[')) return part.replace(/\[([^\]]+)\]\((.+)\)/, (_, label, link) => `${label} (${fileOf(link)})`);
    if (part.startsWith('**')) return element('strong', {}, part.slice(2, -2));
    return element(part.startsWith('`') ? 'code' : 'em', {}, part.slice(1, -1));
  });
}

/** Renders Markdown's paragraphs and fenced code. */
function blocks(text) {
  return text.split(/^```.*$/m).flatMap((part, index) =>
    index % 2 === 1
      ? element('pre', {}, part.trim())
      : part.split('\n\n').filter(lines => lines.trim()).map(lines => element('p', {}, ...inline(lines))));
}

/** Each step of an exercise begins with a bold label. */
function exercisesOf(sheet) {
  return sheet.replaceAll('\r', '').split(/^## /m).filter(section => /^\d+\. /.test(section)).map(section => {
    const [title, ...steps] = section.split(/\n\n(?=\*\*)/);
    return { title: title.replaceAll('`', ''), steps };
  });
}

class Exercises {
  constructor(exercises) {
    this.exercises = exercises;
    this.choice = element('select', { class: 'wide', 'aria-label': 'Exercise', onchange: () => (location.hash = this.choice.value) },
      element('option', { value: '' }, 'Choose an exercise'),
      ...exercises.map(({ title }, index) => element('option', { value: `#exercise-${index + 1}` }, title)));
    this.resetButton = button('Reset', () => this.reset());
    this.feedback = element('p', { class: 'feedback', role: 'status' });
    this.steps = element('div', { class: 'steps' });
    document.querySelector('main').prepend(element('section', { id: 'exercises', class: 'play', 'aria-labelledby': 'exercises-title' },
      element('div', { class: 'row' }, element('h2', { id: 'exercises-title' }, 'Exercises'), this.choice, this.resetButton,
        element('small', { class: 'quiet' }, 'Reset undoes all faults and settings, and deletes all keys.')),
      this.feedback,
      this.steps));
    addEventListener('hashchange', () => this.show());
    this.show();
  }

  show() {
    this.choice.selectedIndex = Math.max(0, [...this.choice.options].findIndex(option => option.value === location.hash));
    const steps = this.exercises[this.choice.selectedIndex - 1]?.steps ?? [];
    this.steps.replaceChildren(...steps.map(step => element('div', {}, ...blocks(step))));
  }

  /** Reloading clears the charts and the forms. The address keeps the exercise. */
  async reset() {
    this.resetButton.disabled = true;
    this.feedback.className = 'feedback';
    this.feedback.textContent = 'Resetting…';
    const problem = await act('reset');
    if (!problem) {
      location.reload();
      return;
    }
    this.resetButton.disabled = false;
    this.feedback.className = 'feedback bad';
    this.feedback.textContent = problem;
  }
}

new Exercises(exercisesOf(await (await fetch('play/lab.md')).text()));
