// Shows the numbered sections of the lab sheet, docs/learn/lab.md, one at a time, and resets the playground.

import { startingCurve } from './comparison.js';
import { button, element } from './dom.js';
import { addPart, quorumChart, settings } from './main.js';
import { beginExercise, currentExercise, isAllStored, readNote, writeNote } from './notebook.js';
import { onPlay } from './play.js';
import { act, send } from './playfeed.js';
import { saveSession } from './sessionfile.js';
import { Workbench } from './workbench.js';

/** The comment in an exercise that names its controls and figures. */
const NEEDS = /\n+<!-- beside the task: (.*) -->/;

/** Where a student predicts, changes a setting or copies commands. The playground sees only the effect, not the window. */
const ACTION_SOURCES = '.controls, #settings, .steps pre, .steps textarea';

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

class Exercises {
  constructor(exercises) {
    this.exercises = exercises;
    this.workbench = new Workbench();
    this.choice = element('select', { class: 'wide', 'aria-label': 'Exercise', onchange: () => (location.hash = this.choice.value) },
      element('option', { value: '#lab' }, 'Choose an exercise'),
      ...exercises.map(({ title }, index) => element('option', { value: `#exercise-${index + 1}` }, title)));
    this.resetButton = button('Reset', () => this.reset());
    this.feedback = element('p', { class: 'feedback', role: 'status' });
    this.offer = element('div', { id: 'reset-offer', role: 'alert' });
    this.prediction = element('textarea', { rows: 2, placeholder: 'Your prediction', 'aria-label': 'Your prediction' });
    this.prediction.addEventListener('input', () => this.keepPrediction());
    this.steps = element('div', { id: 'exercise' });
    document.querySelector('main').prepend(element('section', { id: 'exercises', class: 'play', 'data-views': 'lab', 'aria-labelledby': 'exercises-title' },
      element('div', { class: 'row' }, element('h2', { id: 'exercises-title' }, 'Exercises'), this.choice, this.resetButton,
        element('small', { class: 'quiet' }, 'Reset undoes all faults and settings, and deletes all keys.'),
        button('Save this session as one file', () => this.save())),
      this.feedback,
      this.offer,
      this.steps));
    addEventListener('hashchange', () => this.show());
    addEventListener('storage', () => this.showPrediction()); // another tab has written
    for (const type of ['click', 'input', 'copy']) {
      addEventListener(type, ({ target }) => target.closest?.(ACTION_SOURCES) && act('select'), { capture: true });
    }
    addPart({ show: () => this.compare() });
    onPlay(play => this.showPlay(play));
    this.show();
    // The page's chart measures from now on, so the saved one must too.
    if (!this.exercise && !document.hidden) act('select');
  }

  show() {
    this.choice.selectedIndex = Math.max(0, [...this.choice.options].findIndex(option => option.value === location.hash));
    this.exercise = this.exercises[this.choice.selectedIndex - 1];
    if (this.exercise && !document.hidden) act('select');
    this.workbench.show(this.exercise?.needs ?? []);
    this.steps.replaceChildren(...(this.exercise ? this.view(this.exercise) : []));
    this.showPrediction();
    this.compare();
    this.offerReset(this.exercise);
  }

  /** The task, a field for the student's prediction, the workbench, and the answer once the student reveals it. */
  view({ steps }) {
    const task = stepsOf(steps.filter(step => !isAnswer(step)));
    task.firstChild.append(element('p', {}, this.prediction));
    const answer = element('details', {}, element('summary', {}, 'Reveal the answer'), stepsOf(steps.filter(isAnswer)));
    return [task, this.workbench.controls, this.workbench.figures, answer];
  }

  keepPrediction() {
    writeNote(this.exercise.title, 'prediction', this.prediction.value);
    if (!isAllStored()) this.report('This browser cannot store your work. Save the session before you reload or reset.', 'bad');
  }

  showPrediction() {
    const text = (this.exercise && readNote(this.exercise.title, 'prediction')) ?? '';
    if (this.prediction.value !== text) this.prediction.value = text;
  }

  showPlay({ began_ms: runMs, reset }) {
    // A page that was loaded during a reset ends it like the page that has requested it.
    if (this.runMs === undefined && reset.running) this.followsReset = true;
    this.runMs = runMs;
    if (this.followsReset && !reset.running) {
      this.followsReset = false;
      this.endReset(reset.problem ?? '');
    } else if (!this.awaitsReset && reset.running !== this.resetButton.disabled) {
      this.showResetting(reset.running);
      if (reset.problem) this.report(reset.problem, 'bad');
    }
    this.compare();
  }

  /** Keeps the curve from the exercise's start until the next reset. */
  compare() {
    const { exercise, runMs } = this;
    if (this.resetButton.disabled) return;
    if (!exercise?.needs.includes('comparison') || !runMs || !quorumChart.curve) {
      quorumChart.compareWith(null);
      return;
    }
    const start = readNote(exercise.title, 'start');
    const curve = startingCurve(start?.runMs === runMs ? start.curve : undefined, quorumChart.curve);
    writeNote(exercise.title, 'start', { runMs, curve });
    quorumChart.compareWith(curve);
  }

  /** The answers hold only from the starting state. The exercise that the student is doing has left that on purpose. */
  async offerReset(exercise) {
    this.offer.replaceChildren();
    if (!exercise || exercise.title === currentExercise()) return;
    const { ok, text: changes } = await send('GET', 'changes');
    if (!ok || exercise !== this.exercise) return;
    const begin = () => {
      beginExercise(exercise.title);
      this.offer.replaceChildren();
    };
    if (!changes) {
      begin();
      return;
    }
    this.offer.replaceChildren(element('div', { class: 'question row' },
      element('span', { class: 'wide' }, `This exercise needs the cluster's starting state, but ${changes}.`),
      button('Reset now', () => this.reset(), 'main'),
      button('Continue without', begin)));
  }

  report(text, kind = '') {
    this.feedback.className = `feedback ${kind}`;
    this.feedback.textContent = text;
  }

  async save() {
    const exercises = this.exercises.map(({ title, steps, needs }) => ({ title, needs, question: stepsOf(steps.slice(0, 1)) }));
    const problem = await saveSession(exercises);
    if (problem || !this.resetButton.disabled) this.report(problem, 'bad');
  }

  async reset() {
    this.awaitsReset = true;
    this.showResetting(true);
    this.endReset(await act('reset'));
  }

  showResetting(isRunning) {
    this.offer.replaceChildren();
    this.resetButton.disabled = isRunning;
    this.report(isRunning ? 'Resetting…' : '');
  }

  /** Reloading clears the charts and the forms. The address keeps the exercise. */
  endReset(problem) {
    this.awaitsReset = !problem;
    if (problem) {
      this.resetButton.disabled = false;
      this.report(problem, 'bad');
    } else {
      settings.chooseLink('');
      location.reload();
    }
  }
}

new Exercises(exercisesOf(await (await fetch('play/lab.md')).text()));
