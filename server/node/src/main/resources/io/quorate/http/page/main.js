// Shows the cluster that this node belongs to.

import { ActivityView } from './activity.js';
import { request } from './api.js';
import { ArrivalsTable } from './arrivals.js';
import { byId, counted, inBytes, setText } from './dom.js';
import { ClusterPicture } from './cluster.js';
import { followEvents } from './eventfeed.js';
import { EventList } from './eventlist.js';
import { follow } from './feed.js';
import { dated, failureText, nodeText, sentence } from './format.js';
import { guard, injectsDelay } from './guard.js';
import { HealthView } from './healthview.js';
import { ClusterHistory } from './history.js';
import { leaderlessText } from './incidents.js';
import { Keys } from './keys.js';
import { LagMarker } from './lag.js';
import { Leadership } from './leadership.js';
import { learnNames, shortName, withShortNames } from './names.js';
import { electionShortfall, writeShortfall } from './outage.js';
import { QuorumChart } from './quorums.js';
import { Settings } from './settings.js';
import { StaleNotice } from './stale.js';
import { Timeline } from './timeline.js';
import { setDefaultView } from './views.js';
import { ZoneTable } from './zones.js';

/** Shows the outcome of an action below the cluster picture. */
export function reportAction(text, kind = '') {
  byId('cluster-feedback').textContent = dated(nodeText(text));
  byId('cluster-feedback').className = `feedback ${kind}`;
}

async function handOver(id) {
  if (!(await guard.confirm(byId('cluster'), `${shortName(id)} will become the leader. The writes of all clients will pause briefly.`))) return;
  reportAction(`Transferring leadership to ${shortName(id)}. No write is lost; new writes pause briefly.`);
  const response = await request('POST', `v1/switchover?to=${encodeURIComponent(id)}`);
  const { ok, json } = response;
  if (ok) reportAction(`${shortName(json.to)} became the leader. Writes waited ${Math.round(json.paused_ms)} ms.`);
  else reportAction(failureText(response, 'The top of the page says which node leads.'), 'bad');
}

export const picture = new ClusterPicture(byId('cluster'), byId('journey-text'), handOver);
const leadership = new Leadership(byId('leadership'));
export const quorumChart = new QuorumChart(byId('cost'), byId('cost-text'));
export const settings = new Settings(byId('settings'));
const parts = [
  picture,
  new ArrivalsTable(byId('arrivals')),
  quorumChart,
  new ZoneTable(byId('zones')),
  settings,
  leadership,
];

/** Adds a part that has `show(figures)`. */
export function addPart(part) {
  parts.push(part);
}

const clusterHistory = new ClusterHistory();
export const timeline = new Timeline(clusterHistory);
const eventList = new EventList(clusterHistory);
const staleNotice = new StaleNotice();
const lagMarker = new LagMarker();
new ActivityView();
new Keys();
export const health = new HealthView();

function setSummary(text, outage = '') {
  // Outside a playground, an operator needs the full ids for commands.
  const named = words => (picture.faults ? withShortNames(words) : words);
  setText(byId('summary'), `${named(text)}.`);
  setText(byId('outage'), outage);
}

function showStoreSize({ store_bytes: bytes, store_limit_bytes: limit }) {
  setText(byId('store-size'), limit ? `The whole store takes ${inBytes(bytes)} of its ${inBytes(limit)}.` : '');
}

/** What brings a missing node back. Only a playground knows why nodes are missing. */
const remedy = () => picture.faults?.remedy() || 'start or reconnect';

/** A new leader reports a follower by its address until it responds. The page keeps the id that it has seen. */
const idsByUrl = new Map();
function nameFollowers({ id, leader_url: url, followers = [] }) {
  idsByUrl.set(url, id);
  for (const follower of followers) {
    if (follower.last_contact_ms != null) idsByUrl.set(follower.url, follower.id);
    follower.name = idsByUrl.get(follower.url) ?? follower.id;
  }
  learnNames([id, ...followers.map(follower => follower.name)]);
}

function headline({ id, serving, health = [], followers = [] }) {
  if (health.some(problem => problem.kind === 'lease_expired')) return `${id} is cut off from its followers, and may no longer lead`;
  if (serving === false) return `${id} is about to lead`;
  if (followers.length === 0) return `${id} runs alone`;
  const streaming = followers.filter(follower => follower.state === 'streaming').length;
  const behind = followers.filter(follower => follower.state === 'streaming' && follower.behind).length;
  if (behind > 0 && streaming === followers.length) {
    return `${id} leads, and ${followers.length === 1 ? 'its follower' : `${behind} of ${followers.length} followers`} ${behind > 1 ? 'are' : 'is'} behind`;
  }
  const current = streaming - behind;
  const all = { 1: 'its follower', 2: 'both followers' }[streaming] ?? `all ${streaming} followers`;
  const some = current === 0 ? 'no follower' : `${current} of ${counted(followers.length, 'follower')}`;
  return `${id} leads, and ${streaming === followers.length ? all : some} ${current > 1 ? 'have' : 'has'} its writes`;
}

/** A frozen node accepts the connection, and never responds. */
const STATUS_TIMEOUT_MS = 3000;
let statusPending = false;
let figuresArrived = 0;
let explainedAt = 0;

/** The outages that the nodes know; empty if figures or a failed request have outdated the latest report. */
let outages = [];

/** Explains why no figures arrive: there is no leader, this node cannot reach it, or this node is down. */
async function explain() {
  staleNotice.markStale(!picture.faults);
  picture.markStale();
  // The last headline would stay until the status arrives, which a frozen node never sends.
  if (figuresArrived !== explainedAt) setSummary('Waiting for data from the leader');
  explainedAt = figuresArrived;
  if (!document.body.classList.contains('leaderless')) health.setLeader({ state: 'unknown' });
  if (statusPending) return;
  statusPending = true;
  const arrivedBefore = figuresArrived;
  const { ok, json, problem } = await request('GET', 'v1/status', undefined, {}, AbortSignal.timeout(STATUS_TIMEOUT_MS));
  statusPending = false;
  if (figuresArrived !== arrivedBefore) return;
  guard.start();
  const isLeaderless = ok && json != null && (!json.leader || json.election != null);
  document.body.classList.toggle('leaderless', isLeaderless);
  health.setLeader({ state: isLeaderless ? 'none' : 'unknown' });
  if (!json) {
    setSummary(picture.faults ? 'No node responds' : 'This node does not respond');
  } else if (!ok) {
    setSummary('This node does not report its status', sentence(problem));
  } else if (json.leader && !json.election) {
    setSummary(`Waiting for data from ${json.leader}`);
    if (json.failover === 'manual' && json.role === 'follower') leadership.showNone(json);
  } else {
    setSummary(leaderlessText(outages), electionShortfall(json, remedy()));
    parts.forEach(part => part.showNone?.(json));
  }
}

// Until now the summary has told the user to reload, because no script runs if one has failed to load.
setText(byId('summary'), 'Looking for the leader…');
follow(
  figures => {
    figuresArrived++;
    outages = [];
    document.body.classList.remove('leaderless');
    staleNotice.markFresh();
    guard.start(figures);
    setDefaultView(guard.isLab || injectsDelay(figures.config) ? 'lab' : 'cluster');
    nameFollowers(figures.status);
    lagMarker.mark(figures.status, performance.now());
    const shortfall = writeShortfall(figures.status, remedy());
    setSummary(headline(figures.status), shortfall);
    health.setLeader({ state: 'live', status: figures.status, shortfall });
    showStoreSize(figures.status);
    parts.forEach(part => part.show(figures));
  },
  explain);

followEvents(
  report => {
    clusterHistory.merge(report);
    outages = clusterHistory.outages;
    learnNames(report.nodes.map(node => node.id));
    staleNotice.setMembers(report.nodes);
    picture.showMembers(report.nodes);
    timeline.show();
    eventList.show();
  },
  problem => {
    outages = [];
    timeline.showFailure(problem);
    eventList.showFailure();
  });
