// Shows the cluster that this node belongs to.

import { request } from './api.js';
import { ArrivalsTable } from './arrivals.js';
import { byId } from './dom.js';
import { ClusterPicture } from './cluster.js';
import { follow } from './feed.js';
import { Keys } from './keys.js';
import { Leadership } from './leadership.js';
import { QuorumChart } from './quorums.js';
import { Settings } from './settings.js';
import { ZoneTable } from './zones.js';

/** Shows the outcome of an action below the cluster picture. */
export function reportAction(text, kind = '') {
  byId('cluster-feedback').textContent = text;
  byId('cluster-feedback').className = `feedback ${kind}`;
}

async function handOver(id) {
  reportAction(`Transferring leadership to ${id}. No write is lost; new writes pause briefly.`);
  const { ok, json, problem } = await request('POST', `v1/switchover?to=${encodeURIComponent(id)}`);
  reportAction(ok ? `${json.to} leads now. Writes waited ${Math.round(json.paused_ms)} ms.` : problem, ok ? 'good' : 'bad');
}

export const picture = new ClusterPicture(byId('cluster'), byId('journey-text'), handOver);
const parts = [
  picture,
  new ArrivalsTable(byId('arrivals')),
  new QuorumChart(byId('cost'), byId('cost-text')),
  new ZoneTable(byId('zones')),
  new Settings(byId('settings')),
  new Leadership(byId('leadership')),
];
new Keys(byId('keys')).list();

function setSummary(text) {
  const summary = byId('summary');
  if (summary.textContent !== text) summary.textContent = text;
}

/** Explains why no figures arrive: there is no leader, or this node cannot reach it. */
let statusPending = false;
async function explain(silence) {
  if (statusPending) return;
  statusPending = true;
  const { json } = await request('GET', 'v1/status');
  statusPending = false;
  if (!json) {
    setSummary('This node does not respond');
  } else if (json.leader) {
    setSummary(`Waiting for data from ${json.leader}`);
  } else {
    setSummary(`No leader for ${Math.round(silence / 1000)} s`);
    parts.forEach(part => part.showNone?.());
  }
}

follow(
  figures => {
    const followers = figures.status.followers ?? [];
    const streaming = followers.filter(follower => follower.state === 'streaming').length;
    const coverage = followers.length === streaming ? `all ${streaming} followers have` : `${streaming} of ${followers.length} followers have`;
    setSummary(figures.status.serving === false ? `${figures.status.id} is about to lead` : `${figures.status.id} leads, and ${coverage} its writes`);
    parts.forEach(part => part.show(figures));
  },
  silence => explain(silence));
