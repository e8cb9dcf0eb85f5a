// Shows the numbered sections of the lab sheet, docs/learn/lab.md, one at a time, and resets the playground.

import { button, element } from './dom.js';
import { act } from './playfeed.js';
import { Workbench } from './workbench.js';

/** The comment in an exercise that names its controls and figures. */
const NEEDS = /\n+<!-- beside the task: (.*) -->/;

/** Renders Markdown's code, emphasis and links. The playground has no manual, so a link's text must name its page. */
function inline(text) {
  return text.split(/(`[^`]+`|\*\*[^*]+\*\*|\*[^*]+\*|\[[^\]]+\]\([^)]+\))/).map((part, index) => {
    if (index % 2 === 0) return part;
    if (part.startsWith('[')) return element('cite', {}, part.slice(1, part.indexOf(']')));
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
    const [title, ...steps] = section.replace(NEEDS, '').split(/\n\n(?=\*\*)/);
    return { title: title.replaceAll('`', ''), steps, needs: NEEDS.exec(section)?.[1].split(', ') ?? [] };
  });
}

const isAnswer = step => /^\*\*(See|Why):/.test(step);
const stepsOf = steps => element('div', { class: 'steps' }, ...steps.map(step => element('div', {}, ...blocks(step))));

/** By the exercise's title. They are kept in the history's state, which survives the reload after a reset. */
const predictions = { ...history.state };
const savePredictions = () => history.replaceState(predictions, '');

/** The task, a field for the student's prediction, the workbench, and the answer once the student reveals it. */
function exerciseView({ title, steps }, { controls, figures }) {
  const prediction = element('input', { placeholder: 'Your prediction', 'aria-label': 'Your prediction', value: predictions[title] });
  prediction.addEventListener('change', () => {
    predictions[title] = prediction.value;
    savePredictions();
  });
  const task = stepsOf(steps.filter(step => !isAnswer(step)));
  task.firstChild.append(element('p', {}, prediction));
  return [task, controls, figures, element('details', {}, element('summary', {}, 'Reveal the answer'), stepsOf(steps.filter(isAnswer)))];
}

class Exercises {
  constructor(exercises) {
    this.exercises = exercises;
    this.workbench = new Workbench();
    this.choice = element('select', { class: 'wide', 'aria-label': 'Exercise', onchange: () => (location.hash = this.choice.value) },
      element('option', { value: '#lab' }, 'Choose an exercise'),
      ...exercises.map(({ title }, index) => element('option', { value: `#exercise-${index + 1}` }, title)));
    this.resetButton = button('Reset', () => this.reset());
    this.feedback = element('p', { class: 'feedback', role: 'status' });
    this.steps = element('div', { id: 'exercise' });
    document.querySelector('main').prepend(element('section', { id: 'exercises', class: 'play', 'data-views': 'lab', 'aria-labelledby': 'exercises-title' },
      element('div', { class: 'row' }, element('h2', { id: 'exercises-title' }, 'Exercises'), this.choice, this.resetButton,
        element('small', { class: 'quiet' }, 'Reset undoes all faults and settings, and deletes all keys.')),
      this.feedback,
      this.steps));
    addEventListener('hashchange', () => this.show());
    this.show();
  }

  show() {
    savePredictions();
    this.choice.selectedIndex = Math.max(0, [...this.choice.options].findIndex(option => option.value === location.hash));
    const exercise = this.exercises[this.choice.selectedIndex - 1];
    this.workbench.show(exercise?.needs ?? []);
    this.steps.replaceChildren(...(exercise ? exerciseView(exercise, this.workbench) : []));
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
