// Explains why the cluster takes no writes, and what would end that.

import { counted } from './dom.js';

/** How many more nodes with data the election in this status needs. */
export function missingVoters({ election }) {
  return election ? Math.max(0, election.needed - election.eligible) : 0;
}

function bringBack(nodes, verb) {
  return `${verb[0].toUpperCase()}${verb.slice(1)} ${nodes === 1 ? 'one node' : `${nodes} nodes`}`;
}

/**
 * Why a candidate cannot be elected; empty if it can, or if the node is no candidate.
 * @param verb what brings a missing node back
 */
export function electionShortfall(status, verb) {
  const missing = missingVoters(status);
  if (missing === 0) return '';
  const { voters, reachable, eligible, needed, min_write_quorum: minimum } = status.election;
  const why = needed === Math.floor(voters / 2) + 1 ? 'a majority' : `because writes ${status.min_write_quorum_mode === 'fixed' ? 'may use' : 'use'} w=${minimum}`;
  const empty = reachable > eligible ? `, and ${counted(reachable - eligible, 'of them has', 'of them have')} no data` : '';
  const remedy = voters - reachable >= missing ? bringBack(missing, verb) : 'Too few have their data, so only a forced promotion helps';
  return `An election needs ${needed} of ${counted(voters, 'node')}, ${why}. ${counted(reachable, 'node is', 'nodes are')} connected${empty}. ${remedy}.`;
}

/** How many followers of this leader can acknowledge a write. */
export function connectedFollowers({ followers = [] }) {
  return followers.filter(follower => !follower.learner && follower.state !== 'probing').length;
}

/** Why a leader cannot confirm writes with the default quorum; empty if it can. */
export function writeShortfall(status, verb) {
  const w = status.write_quorum;
  const connected = connectedFollowers(status);
  if (connected >= w) return '';
  return `A write needs ${counted(w, 'follower')}, and ${counted(connected, 'is', 'are')} connected. ${bringBack(w - connected, verb)}.`;
}
