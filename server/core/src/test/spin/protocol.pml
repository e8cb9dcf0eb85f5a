/*
 * A model of Quorate's replication protocol, for the model checker Spin. Run it with ./check.
 * docs/internals/model.md says what it abstracts, and which class implements each step.
 *
 * Every step is atomic and optional. A lost message, a partition or a crashed node is a step that
 * is not taken. A node's record is what it has persisted; a leader's memory is in its epoch's record.
 *
 * Parameters:
 *   NODES      3 to 5
 *   ELECTIONS  epochs after the first, up to 3. The last epoch ends once its leader is elected
 *   WRITES     writes in all epochs together, up to 3. Each has its own key
 *   CHANGES    lowerings and raises of the minimum write quorum in all epochs together, up to 7
 *   RIVALS     1 allows two candidates for one epoch
 *   OVERLAP    1 lets older epochs continue after a later one has a candidate
 *   WIPES      how often a node loses its disk
 *   MEMBERS    a membership change that a leader may begin: 0 none, 1 add, 2 remove, 3 replace.
 *              A joining node begins as a learner, and is one of the NODES
 *   MISTAKE    optional: one of the planted mistakes below
 *   UNSORTED   optional: nodes keep their numbers, which makes a trace readable
 */

#define NO_MAJORITY       1 /* an election needs only N - m + 1 votes */
#define ONLY_MAJORITY     2 /* an election needs only a majority */
#define NO_MERGE          3 /* a candidate pulls only from the most advanced voter */
#define RELEASE_EARLY     4 /* a stuck write becomes visible with one acknowledgement */
#define LOWER_EARLY       5 /* a lower minimum applies before it is committed */
#define RAISE_EARLY       6 /* a higher minimum is issued before earlier writes satisfy it */
#define SERVE_EARLY       7 /* a new leader serves before its policy is committed */
#define KEEP_DIVERGED     8 /* a follower with writes beyond a gap gets an incremental snapshot */
#define IGNORE_VOTE       9 /* a follower acknowledges its old leader's writes after a vote */
#define FORGET_VOTER     10 /* a candidate skips the merge from a voter that was wiped during the pull */
#define ADMIT_AT_ONCE    11 /* a leader admits a wiped node without polling its other followers */
#define COUNT_WIPED      12 /* the vote of a wiped node counts */
#define STALE_MEMBERS    13 /* a promotion goes on after its node has stored other members */
#define SETTLE_EARLY     14 /* a leader serves before enough outgoing voters have stored the change */
#ifndef MISTAKE
#define MISTAKE 0
#endif

#if NODES < 3 || NODES > 5 || ELECTIONS < 1 || ELECTIONS > 3 || WRITES > 3 || CHANGES > 7 || RIVALS > 1 || \
    MEMBERS > 3 || MEMBERS && NODES < 4
#error "a parameter is out of range"
#endif

#define LAST_EPOCH (ELECTIONS + 1)

/* Sets of writes are bit masks. */
#define BIT(k)         (1 << (k))
#define CONTAINS(a, b) (((a) & (b)) == (b))
#define MAX(a, b)      ((a) > (b) -> (a) : (b))

/* A QuorumPolicy is one byte, so that the newer policy is the larger number. */
#define POLICY(epoch, sequence, minimum) ((epoch) * 32 + (sequence) * 4 + (minimum))
#define EPOCH_OF(policy)    ((policy) / 32)
#define SEQUENCE_OF(policy) ((policy) / 4 % 8)
#define MINIMUM_OF(policy)  ((policy) % 4)

/* A JointConfig is one byte too: the epoch that confirmed it, and how far the change has come. */
#define BEFORE 0
#define JOINT  1
#define AFTER  2
#define CONFIG(epoch, stage) (MEMBERS -> (epoch) * 4 + (stage) : 0)
#define CONFIRMED_IN(config) ((config) / 4)
#define STAGE_OF(config)     ((config) % 4)

#define JOINING (MEMBERS % 2)
#define LEAVING (MEMBERS / 2)
#if MEMBERS
#define IS_INCOMING(f, config) (STAGE_OF(config) == BEFORE -> !node[f].joins : !node[f].leaves)
#define IS_OUTGOING(f, config) (STAGE_OF(config) == AFTER -> !node[f].leaves : !node[f].joins)
#define INCOMING(config)       (NODES - (STAGE_OF(config) == BEFORE -> JOINING : LEAVING))
#define OUTGOING(config)       (NODES - (STAGE_OF(config) == AFTER -> LEAVING : JOINING))
#else
#define IS_INCOMING(f, config) true
#define IS_OUTGOING(f, config) true
#define INCOMING(config)       NODES
#define OUTGOING(config)       NODES
#endif

/* ElectionQuorum, for a number of voters that includes the leader */
#define MAJORITY(voters)      ((voters) / 2 + 1)
#define COMMIT_QUORUM(voters) (((voters) - 1) / 2)
#if MISTAKE == NO_MAJORITY
#define VOTES_NEEDED(voters, m) ((voters) - (m))
#elif MISTAKE == ONLY_MAJORITY
#define VOTES_NEEDED(voters, m) MAJORITY(voters)
#else
#define VOTES_NEEDED(voters, m) MAX((voters) - (m), MAJORITY(voters))
#endif

#define FOLLOWER  0
#define CANDIDATE 1
#define PULLING   2
#define LEADER    3

#define TO_MERGE 1
#define MERGED   2
#define GONE     3 /* the disk that was to be merged is lost */

/* What the leader of an epoch knows about one follower. */
typedef Progress {
  bit entered;
  bit storesPolicy;       /* the follower has stored the leader's latest policy */
  bit admitted;           /* the follower was wiped, and may enter the epoch */
  unsigned merge : 2;     /* TO_MERGE, MERGED or GONE, for a voter in the state pull */
  unsigned acknowledged : 3
}

/* No field holds a node's number, so nodes are interchangeable. */
typedef Node {
  byte role;
  byte votedEpoch;        /* the node refuses all lower epochs */
  byte votedFor;          /* that epoch's first or second candidate; 0 once the vote is spent */
  byte enteredEpoch;
  byte store;
  byte through;           /* all versions through this one are applied */
  byte lastVersion;
  byte policy;
  byte config;
  byte runsWith;          /* the configuration with which its pre-vote or election began, or 0 */
  bit wiped;              /* the node has lost its disk, and no leader has refilled it */
  bit joins;              /* the membership change makes this learner a voter */
  bit leaves;             /* the membership change removes this voter */
  Progress progress[LAST_EPOCH + 1]
}

typedef Epoch {
  bit elected;            /* a candidate has enough votes */
  bit unplanned;          /* that candidate has yet to plan its merges */
  bit begun;              /* that candidate has pulled its state, and entered the epoch */
  bit leading;            /* it has not stepped down since */
  bit serving;
  bit anyCommitted;       /* some policy of this epoch is committed */
  bit latestCommitted;
  unsigned candidates : 2;
  byte store;             /* the leader's state, with writes that it has not persisted */
  byte lastVersion;
  byte policy;            /* the latest that the leader has issued */
  byte config;
  byte ceiling;           /* the highest minimum that a candidate could use */
  byte raise;             /* the minimum of a raise that is not issued yet, or 0 */
  byte beforeRaise;       /* the leader's state when that raise began */
  byte ancestor[LAST_EPOCH]; /* the state has that earlier epoch's writes through this version */
  byte required           /* for the check only: the writes that earlier epochs made visible */
}

typedef Write {
  byte appendedIn;
  byte version;
  byte w;                 /* 0 once the write is no longer pending */
  byte minimum            /* the write also waits for this many followers */
}

Node node[NODES];
Epoch epoch[LAST_EPOCH + 1];
Write write[3];
byte newestEpoch = 1, writes, changes, wipes;
bit changeBegun, promotionBegun;

/* Temporaries within one step. They are not part of the state. */
hidden byte i, j, best;
hidden byte no_visible_write_is_lost, one_leader_per_epoch, follower_equals_leader;

/* Within a step, n is the node that takes it. */
#define me       node[n]
#define MY_EPOCH me.votedEpoch
#define mine     epoch[MY_EPOCH]
#define ENFORCED MAX(mine.ceiling, mine.raise)
#define SERVES   (me.role == LEADER && mine.serving)

#if NODES == 3
#define COUNT(is, x) (is(0, x) + is(1, x) + is(2, x))
#elif NODES == 4
#define COUNT(is, x) (is(0, x) + is(1, x) + is(2, x) + is(3, x))
#else
#define COUNT(is, x) (is(0, x) + is(1, x) + is(2, x) + is(3, x) + is(4, x))
#endif
#define ENTERED(f, e)      node[f].progress[e].entered
#define STORES(f, e)       node[f].progress[e].storesPolicy
#define UNMERGED(f, e)     (node[f].progress[e].merge == TO_MERGE || node[f].progress[e].merge == GONE)
#define HOLDS(f, set)      (VOTER_ENTERED(f, MY_EPOCH) && CONTAINS(node[f].progress[MY_EPOCH].acknowledged, set))
#define VOTES_FOR(f, c)    (node[f].votedEpoch == node[c].votedEpoch && node[f].votedFor == node[c].votedFor)
#define KNOWS_NEWER(f, p)  (COUNTED(f, n) && node[f].policy > (p))
#define IS_FURTHER(a, b)   (node[a].enteredEpoch > node[b].enteredEpoch || \
                            node[a].enteredEpoch == node[b].enteredEpoch && node[a].through > node[b].through)

/* Who counts for the leader of epoch e, and for candidate c. */
#define VOTER_ENTERED(f, e)   (ENTERED(f, e) && IS_INCOMING(f, epoch[e].config))
#define VOTER_STORES(f, e)    (STORES(f, e) && IS_INCOMING(f, epoch[e].config))
#define OUTGOING_STORES(f, e) (STORES(f, e) && IS_OUTGOING(f, epoch[e].config))
#define STILL_FOLLOWS(f, e)   (node[f].role == FOLLOWER && node[f].votedEpoch == e && INTACT(f) && \
                               IS_INCOMING(f, epoch[e].config))
#define INTACT(f)             (!WIPES || !node[f].wiped)
#define VALID_VOTE(f, c)      (VOTES_FOR(f, c) && (INTACT(f) || MISTAKE == COUNT_WIPED))
#define INCOMING_VOTE(f, c)   (VALID_VOTE(f, c) && IS_INCOMING(f, node[c].runsWith))
#define OUTGOING_VOTE(f, c)   (VALID_VOTE(f, c) && IS_OUTGOING(f, node[c].runsWith))
#define COUNTED(f, c)         (INCOMING_VOTE(f, c) || MEMBERS && OUTGOING_VOTE(f, c))

/* No candidate with the old members can win any more. */
#define MEMBERS_COMMITTED (STAGE_OF(mine.config) != JOINT || MISTAKE == SETTLE_EARLY || \
                           COUNT(OUTGOING_STORES, MY_EPOCH) >= COMMIT_QUORUM(OUTGOING(mine.config)) + me.joins)

/* Reports once that the search has reached a situation. The script demands each of them. */
#define REACHED(condition, name) \
  if :: condition -> c_code { { static int seen; if (!seen++) puts("reached " name); } } :: else fi

c_code {
  static int compareNodes(const void *a, const void *b) { return memcmp(a, b, sizeof(struct Node)); }
}

/* Ends each step. Sorting the nodes merges states that differ only in the nodes' numbers. */
inline endStep() {
  for (i : 2 .. LAST_EPOCH) {
    no_visible_write_is_lost = !epoch[i].begun || CONTAINS(epoch[i].store, epoch[i].required);
    assert(no_visible_write_is_lost)
  }
#ifdef UNSORTED
  skip
#else
  c_code { qsort(now.node, NODES, sizeof(struct Node), compareNodes); }
#endif
}

/* Clients have seen these writes, so every later epoch must have them. */
inline makeVisible(set) {
  for (i : MY_EPOCH + 1 .. LAST_EPOCH) { epoch[i].required = epoch[i].required | set }
}

/* Copies the writes above a version from another node's state: an incremental snapshot. */
inline copyNewer(from, above) {
  for (j : 0 .. 2) {
    if
    :: (from & BIT(j)) && write[j].version > above ->
       me.store = me.store | BIT(j);
       me.lastVersion = MAX(me.lastVersion, write[j].version)
    :: else
    fi
  }
}

/* Forgets what only the epoch's leader knew. Its messages may still arrive. */
inline stepDown(e) {
  epoch[e].leading = 0; epoch[e].serving = 0;
  epoch[e].anyCommitted = 0; epoch[e].latestCommitted = 0;
  epoch[e].ceiling = 0; epoch[e].raise = 0; epoch[e].beforeRaise = 0;
  for (j : 0 .. NODES - 1) {
    ENTERED(j, e) = 0; STORES(j, e) = 0; node[j].progress[e].acknowledged = 0
  }
  for (j : 0 .. 2) {
    if :: write[j].appendedIn == e -> write[j].w = 0; write[j].minimum = 0 :: else fi
  }
}

inline voteFor(e, choice) {
  if :: me.role == LEADER -> stepDown(MY_EPOCH) :: else fi;
  me.runsWith = (me.role == FOLLOWER -> me.runsWith : 0);
  me.role = FOLLOWER; me.votedEpoch = e; me.votedFor = choice
}

/* A pre-vote ends if a later epoch has changed the voters with which it began. */
inline storeConfig(sent) {
  me.config = sent;
  if
  :: CONFIRMED_IN(me.config) > CONFIRMED_IN(me.runsWith) && MISTAKE != STALE_MEMBERS &&
     (STAGE_OF(me.config) == BEFORE) != (STAGE_OF(me.runsWith) == BEFORE) ->
     REACHED(me.runsWith, "promotion-with-stale-members");
     me.runsWith = 0
  :: else
  fi
}

/* ---- Writes ---- */

inline propose(quorum) {
  SERVES && writes < WRITES && quorum <= MAJORITY(INCOMING(mine.config)) ->
  printf("leader %d appends write %d with w=%d\n", n, writes, quorum);
  mine.lastVersion++;
  mine.store = mine.store | BIT(writes);
  write[writes].appendedIn = MY_EPOCH;
  write[writes].version = mine.lastVersion;
  write[writes].w = quorum;
  write[writes].minimum = (quorum < ENFORCED -> ENFORCED : 0);
  writes++
}

/* A follower persists writes in any order, the leader in the order of its log. */
inline persistWrite(k) {
  k < writes && !(me.store & BIT(k)) && epoch[write[k].appendedIn].begun &&
  write[k].appendedIn == me.enteredEpoch && (me.enteredEpoch == me.votedEpoch || MISTAKE == IGNORE_VOTE) &&
  (me.role != LEADER || write[k].version == me.through + 1) ->
  printf("node %d persists write %d\n", n, k);
  me.store = me.store | BIT(k);
  me.lastVersion = MAX(me.lastVersion, write[k].version);
  for (j : 0 .. 2) {
    if
    :: (me.store & BIT(j)) && write[j].version == me.through + 1 -> me.through++
    :: else
    fi
  }
  if
  :: ENTERED(n, me.enteredEpoch) -> me.progress[me.enteredEpoch].acknowledged = me.store
  :: else
  fi
}

#define IS_PENDING(k) (me.role == LEADER && write[k].w > 0 && write[k].appendedIn == MY_EPOCH)
#define ACKS(k)       COUNT(HOLDS, BIT(k))

inline confirm(k) {
  IS_PENDING(k) && (me.store & BIT(k)) && ACKS(k) >= MAX(write[k].w, write[k].minimum) ->
  printf("leader %d confirms write %d\n", n, k);
  REACHED(k == 1 && write[0].w > write[1].w, "out-of-order-confirmation");
  REACHED(MY_EPOCH < newestEpoch && epoch[newestEpoch].begun, "confirmation-by-replaced-leader");
  REACHED(MY_EPOCH > 1, "confirmation-by-elected-leader");
  write[k].w = 0; write[k].minimum = 0;
  makeVisible(BIT(k))
}

/* Any write that lacks its w may be stuck. */
inline releaseStuck(k) {
  IS_PENDING(k) && (me.store & BIT(k)) && ACKS(k) < write[k].w &&
  ACKS(k) >= (MISTAKE == RELEASE_EARLY -> 1 : ENFORCED) ->
  printf("leader %d shows stuck write %d\n", n, k);
  REACHED(true, "stuck-write");
  write[k].w = 0; write[k].minimum = 0;
  makeVisible(BIT(k))
}

/* ---- The minimum write quorum, which is 1 or 2 ---- */

inline issue(m) {
  mine.policy = POLICY(MY_EPOCH, SEQUENCE_OF(mine.policy) + 1, m);
  mine.ceiling = (MISTAKE == LOWER_EARLY -> m : MAX(mine.ceiling, m));
  mine.latestCommitted = 0; mine.raise = 0; mine.beforeRaise = 0;
  for (j : 0 .. NODES - 1) { STORES(j, MY_EPOCH) = 0 }
}

/* Pending writes wait for no more than the enforced minimum, or their own w. */
inline relax() {
  for (j : 0 .. 2) {
    if :: IS_PENDING(j) && write[j].minimum > ENFORCED -> write[j].minimum = 0 :: else fi
  }
}

inline lower() {
  SERVES && changes < CHANGES && MINIMUM_OF(mine.policy) == 2 ->
  printf("leader %d issues minimum 1\n", n);
  changes++;
  issue(1)
}

inline beginRaise() {
  SERVES && changes < CHANGES && MINIMUM_OF(mine.policy) == 1 && !mine.raise ->
  printf("leader %d begins a raise\n", n);
  changes++;
  mine.raise = 2; mine.beforeRaise = mine.store
}

inline abandonRaise() {
  SERVES && mine.raise ->
  printf("leader %d abandons the raise\n", n);
  mine.raise = 0; mine.beforeRaise = 0;
  relax()
}

inline issueRaise() {
  SERVES && mine.raise && (COUNT(HOLDS, mine.beforeRaise) >= mine.raise || MISTAKE == RAISE_EARLY) ->
  printf("leader %d issues minimum 2\n", n);
  REACHED(mine.beforeRaise, "raise");
  issue(2)
}

/* A follower accepts a heartbeat, or the leader persists its own policy. */
inline storePolicy(e) {
  e < LAST_EPOCH && epoch[e].begun && e >= me.votedEpoch &&
  (me.policy != epoch[e].policy || me.config != epoch[e].config ||
   epoch[e].leading && me.role != LEADER && INTACT(n) && !STORES(n, e)) ->
  printf("node %d stores the policy of epoch %d\n", n, e);
  if
  :: me.role == LEADER && me.votedEpoch == e
  :: else -> voteFor(e, 0); STORES(n, e) = epoch[e].leading && INTACT(n)
  fi;
  storeConfig(epoch[e].config);
  me.policy = epoch[e].policy
}

inline commitPolicy() {
  me.role == LEADER && !mine.latestCommitted && me.policy == mine.policy &&
  COUNT(VOTER_STORES, MY_EPOCH) >= COMMIT_QUORUM(INCOMING(mine.config)) ->
  printf("leader %d commits minimum %d\n", n, MINIMUM_OF(mine.policy));
  REACHED(MINIMUM_OF(mine.policy) < mine.ceiling, "lowering");
  mine.anyCommitted = 1; mine.latestCommitted = 1;
  mine.ceiling = MINIMUM_OF(mine.policy);
  relax()
}

/* ---- Elections ---- */

inline leaveNewestEpoch() {
  printf("epoch %d ends\n", newestEpoch);
  stepDown(newestEpoch);
  epoch[newestEpoch].elected = 0; epoch[newestEpoch].begun = 0; epoch[newestEpoch].candidates = 0;
  epoch[newestEpoch].store = 0; epoch[newestEpoch].lastVersion = 0;
  epoch[newestEpoch].policy = 0; epoch[newestEpoch].required = 0;
  epoch[newestEpoch].config = 0; epoch[newestEpoch].unplanned = 0;
  for (i : 0 .. NODES - 1) {
    node[i].runsWith = (node[i].role == FOLLOWER -> node[i].runsWith : 0);
    node[i].role = FOLLOWER; node[i].votedEpoch = 0; node[i].votedFor = 0;
    node[i].progress[newestEpoch].merge = 0; node[i].progress[newestEpoch].admitted = 0
  }
  newestEpoch++;
  changes = (newestEpoch == LAST_EPOCH -> CHANGES : changes)
}

/* Without OVERLAP, an epoch ends for all nodes before the next has a candidate. */
inline endEpoch() {
  !OVERLAP && n == 0 && newestEpoch < LAST_EPOCH && epoch[newestEpoch].candidates ->
  leaveNewestEpoch()
}

inline runFor(e) {
  printf("node %d starts an election for epoch %d\n", n, e);
  REACHED(epoch[e].candidates, "rival-candidates");
  newestEpoch = MAX(newestEpoch, e);
  epoch[e].candidates++;
  voteFor(e, epoch[e].candidates);
  me.role = CANDIDATE
}

inline startElection(e) {
  e <= LAST_EPOCH && e > me.votedEpoch && (OVERLAP -> e <= newestEpoch + 1 : e == newestEpoch) &&
  epoch[e].candidates <= RIVALS && (!MEMBERS || me.config && IS_INCOMING(n, me.config)) ->
  runFor(e);
  me.runsWith = (me.runsWith -> me.runsWith : me.config)
}

inline vote(c) {
  node[c].role == CANDIDATE && node[c].votedEpoch > me.votedEpoch &&
  CONFIRMED_IN(me.config) <= CONFIRMED_IN(node[c].runsWith) ->
  printf("node %d votes for node %d\n", n, c);
  voteFor(node[c].votedEpoch, node[c].votedFor);
  me.runsWith = 0
}

/*
 * The candidate counts its votes, pulls from the most advanced voter and plans the merges. It uses
 * the policy of node p: the newest among its voters, or a newer one from a reply to its pre-vote.
 */
inline winVote(p) {
  me.role == CANDIDATE && node[p].policy &&
  COUNT(INCOMING_VOTE, n) >= VOTES_NEEDED(INCOMING(me.runsWith), MINIMUM_OF(node[p].policy)) &&
  (!MEMBERS || COUNT(OUTGOING_VOTE, n) >= VOTES_NEEDED(OUTGOING(me.runsWith), MINIMUM_OF(node[p].policy))) &&
  COUNT(KNOWS_NEWER, node[p].policy) == 0 ->
  printf("node %d wins epoch %d under minimum %d\n", n, MY_EPOCH, MINIMUM_OF(node[p].policy));
  one_leader_per_epoch = !mine.elected;
  assert(one_leader_per_epoch);
  mine.elected = 1;
  mine.policy = POLICY(MY_EPOCH, 0, MINIMUM_OF(node[p].policy));
  me.role = PULLING;
  best = n;
  for (i : 0 .. NODES - 1) {
    if
    :: COUNTED(i, n) ->
       mine.lastVersion = MAX(mine.lastVersion, node[i].lastVersion);
       best = (!INTACT(best) || IS_FURTHER(i, best) -> i : best)
    :: else
    fi
  }
  if
  :: INTACT(n) && node[best].enteredEpoch == me.enteredEpoch -> copyNewer(node[best].store, me.through)
  :: else ->
     REACHED(me.store & ~node[best].store, "diverged-candidate");
     me.enteredEpoch = node[best].enteredEpoch;
     me.store = node[best].store;
     me.lastVersion = node[best].lastVersion
  fi;
  me.through = node[best].through;
  mine.unplanned = WIPES && best != n;
  for (i : 0 .. NODES - 1) {
    if
    :: i != n && VOTES_FOR(i, n) ->
       if
       :: COUNTED(i, n) && node[i].enteredEpoch == me.enteredEpoch && MISTAKE != NO_MERGE ->
          node[i].progress[MY_EPOCH].merge = (node[i].lastVersion > me.through -> TO_MERGE : MERGED)
       :: else
       fi;
       node[i].votedFor = 0
    :: else
    fi
  }
  me.votedFor = 0
}

/* The first pull has ended. The candidate has renewed its votes meanwhile, also those of wiped nodes. */
inline planMerges() {
  me.role == PULLING && mine.unplanned ->
  printf("node %d plans its merges\n", n);
  mine.unplanned = 0;
  for (i : 0 .. NODES - 1) {
    if
    :: node[i].progress[MY_EPOCH].merge == GONE && MISTAKE == FORGET_VOTER -> node[i].progress[MY_EPOCH].merge = 0
    :: else
    fi
  }
}

/* A voter serves the pull only until it votes again. */
inline mergeFrom(v) {
  me.role == PULLING && !mine.unplanned && node[v].progress[MY_EPOCH].merge == TO_MERGE &&
  node[v].votedEpoch == MY_EPOCH ->
  printf("node %d merges the state of node %d\n", n, v);
  REACHED(node[v].store & ~me.store & mine.required, "pull-beyond-gap");
  copyNewer(node[v].store, me.through);
  node[v].progress[MY_EPOCH].merge = MERGED
}

inline lead() {
  me.role == PULLING && !mine.unplanned && COUNT(UNMERGED, MY_EPOCH) == 0 ->
  printf("node %d leads epoch %d\n", n, MY_EPOCH);
  REACHED(me.enteredEpoch > 1 && mine.required, "second-election");
  for (i : 1 .. LAST_EPOCH - 1) { mine.ancestor[i] = epoch[me.enteredEpoch].ancestor[i] }
  mine.ancestor[me.enteredEpoch] = me.through;
  mine.begun = 1; mine.leading = 1;
  mine.store = me.store;
  mine.ceiling = MINIMUM_OF(mine.policy);
  REACHED(me.wiped && mine.required, "wiped-candidate");
  REACHED(STAGE_OF(me.config) == JOINT, "inherited-membership-change");
  mine.config = CONFIG(MY_EPOCH, STAGE_OF(me.runsWith));
  me.config = mine.config; me.runsWith = 0; me.wiped = 0;
  me.role = LEADER; me.enteredEpoch = MY_EPOCH; me.policy = mine.policy;
  me.through = mine.lastVersion; me.lastVersion = mine.lastVersion
}

/* After a heartbeat, a follower installs an incremental or a full snapshot. */
inline enterEpoch() {
  mine.begun && EPOCH_OF(me.policy) == MY_EPOCH && me.enteredEpoch < MY_EPOCH &&
  (me.enteredEpoch || me.progress[MY_EPOCH].admitted) && (me.joins || IS_INCOMING(n, mine.config)) ->
  printf("node %d enters epoch %d\n", n, MY_EPOCH);
  if
  :: INTACT(n) && me.through <= mine.ancestor[me.enteredEpoch] &&
     (me.lastVersion == me.through || me.progress[MY_EPOCH].merge == MERGED || MISTAKE == KEEP_DIVERGED) ->
     REACHED(me.store != mine.store, "incremental-snapshot");
     copyNewer(mine.store, me.through)
  :: else -> me.store = mine.store
  fi;
  follower_equals_leader = me.store == mine.store;
  assert(follower_equals_leader);
  me.enteredEpoch = MY_EPOCH;
  me.through = mine.lastVersion; me.lastVersion = mine.lastVersion;
  REACHED(me.wiped && me.store, "refill");
  me.wiped = 0; me.progress[MY_EPOCH].admitted = 0; me.progress[MY_EPOCH].merge = 0;
  if :: mine.leading -> ENTERED(n, MY_EPOCH) = 1; me.progress[MY_EPOCH].acknowledged = me.store :: else fi
}

/* A serving leader shows all that it inherited, also writes that were never confirmed. */
inline serve() {
  me.role == LEADER && !mine.serving && COUNT(VOTER_ENTERED, MY_EPOCH) >= ENFORCED && MEMBERS_COMMITTED &&
  (mine.anyCommitted || MISTAKE == SERVE_EARLY) ->
  printf("leader %d serves\n", n);
  mine.serving = 1;
  REACHED(STAGE_OF(mine.config) == JOINT, "membership-change");
  if :: STAGE_OF(mine.config) == JOINT -> mine.config = CONFIG(MY_EPOCH, AFTER); me.config = mine.config :: else fi;
  makeVisible(mine.store)
}

/* ---- Lost disks ---- */

/* The node forgets its data and its votes. Leaders go on counting what it has acknowledged. */
inline wipe() {
  wipes < WIPES ->
  printf("node %d loses its disk\n", n);
  REACHED(UNMERGED(n, MY_EPOCH) && mine.unplanned, "voter-wiped-during-pull");
  wipes++;
  voteFor(0, 0);
  me.wiped = 1; me.enteredEpoch = 0; me.store = 0; me.through = 0; me.lastVersion = 0;
  me.policy = 0; me.config = 0; me.runsWith = 0;
  for (i : 1 .. LAST_EPOCH) {
    me.progress[i].admitted = 0;
    me.progress[i].merge = (UNMERGED(n, i) -> GONE : 0)
  }
}

#define AWAITS_ADMISSION(f, e) (!node[f].enteredEpoch && EPOCH_OF(node[f].policy) == e && !node[f].progress[e].admitted)

/* The node's forgotten votes have expired, and enough others still follow to block any election. */
inline admit() {
  me.role == LEADER && COUNT(AWAITS_ADMISSION, MY_EPOCH) > 0 && MEMBERS_COMMITTED &&
  (COUNT(STILL_FOLLOWS, MY_EPOCH) + VOTES_NEEDED(INCOMING(mine.config), ENFORCED) >= INCOMING(mine.config) ||
   MISTAKE == ADMIT_AT_ONCE) ->
  printf("leader %d admits its wiped followers\n", n);
  for (i : 0 .. NODES - 1) {
    if :: AWAITS_ADMISSION(i, MY_EPOCH) -> node[i].progress[MY_EPOCH].admitted = 1 :: else fi
  }
}

/* ---- Membership changes ---- */

/* The leader steps down, and runs for the next epoch with both sets of voters. */
inline changeMembers() {
  SERVES && !changeBegun && !me.leaves && newestEpoch < LAST_EPOCH ->
  printf("leader %d begins the membership change\n", n);
  changeBegun = 1;
  if :: OVERLAP -> newestEpoch++ :: else -> leaveNewestEpoch() fi;
  runFor(newestEpoch);
  me.runsWith = CONFIG(CONFIRMED_IN(me.config), JOINT)
}

/* The pre-vote of a promotion goes on while the node follows a leader. */
inline beginPromotion() {
  me.role == FOLLOWER && !promotionBegun && me.config && IS_INCOMING(n, me.config) ->
  printf("node %d begins the pre-vote of a promotion\n", n);
  promotionBegun = 1;
  me.runsWith = me.config
}

/* The reply to a pre-vote has a newer membership, which ends that pre-vote. */
inline learnMembers(p) {
  me.role == FOLLOWER && me.config && CONFIRMED_IN(node[p].config) > CONFIRMED_IN(me.config) &&
  CONFIRMED_IN(node[p].config) < LAST_EPOCH ->
  printf("node %d stores the members of node %d\n", n, p);
  me.config = node[p].config; me.policy = MAX(me.policy, node[p].policy); me.runsWith = 0
}

/* A step can be taken if its first expression is true. */
#define STEP(step) :: d_step { step; endStep() }

#if NODES == 3
#define WITH_EACH_NODE(step) STEP(step(0)) STEP(step(1)) STEP(step(2))
#elif NODES == 4
#define WITH_EACH_NODE(step) STEP(step(0)) STEP(step(1)) STEP(step(2)) STEP(step(3))
#else
#define WITH_EACH_NODE(step) STEP(step(0)) STEP(step(1)) STEP(step(2)) STEP(step(3)) STEP(step(4))
#endif

proctype Replica(byte n) {
  do
  STEP(propose(1))       STEP(propose(2))       STEP(propose(3))
  STEP(persistWrite(0))  STEP(persistWrite(1))  STEP(persistWrite(2))
  STEP(confirm(0))       STEP(confirm(1))       STEP(confirm(2))
  STEP(releaseStuck(0))  STEP(releaseStuck(1))  STEP(releaseStuck(2))
  STEP(lower())          STEP(beginRaise())     STEP(abandonRaise())    STEP(issueRaise())
  STEP(storePolicy(1))   STEP(storePolicy(2))   STEP(storePolicy(3))    STEP(commitPolicy())
  STEP(startElection(2)) STEP(startElection(3)) STEP(startElection(4))  STEP(endEpoch())
  WITH_EACH_NODE(vote)   WITH_EACH_NODE(winVote) WITH_EACH_NODE(mergeFrom)
  STEP(lead())           STEP(enterEpoch())     STEP(serve())
#if WIPES
  STEP(wipe())           STEP(admit())          STEP(planMerges())
#endif
#if MEMBERS
  STEP(changeMembers())  STEP(beginPromotion()) WITH_EACH_NODE(learnMembers)
#endif
  od
}

/* Node 0 serves epoch 1, with either minimum. All nodes have entered it at version 1. */
init {
  atomic {
    if :: epoch[1].ceiling = 1 :: epoch[1].ceiling = 2 fi;
    d_step {
      printf("node 0 leads epoch 1 with minimum %d\n", epoch[1].ceiling);
      epoch[1].policy = POLICY(1, 0, epoch[1].ceiling);
      epoch[1].lastVersion = 1; epoch[1].config = CONFIG(1, BEFORE);
      epoch[1].candidates = 1; epoch[1].elected = 1; epoch[1].begun = 1;
      epoch[1].leading = 1; epoch[1].serving = 1;
      epoch[1].anyCommitted = 1; epoch[1].latestCommitted = 1;
      for (i : 0 .. NODES - 1) {
        node[i].votedEpoch = 1; node[i].enteredEpoch = 1; node[i].policy = epoch[1].policy;
        node[i].through = 1; node[i].lastVersion = 1; node[i].config = epoch[1].config;
        ENTERED(i, 1) = i > 0; STORES(i, 1) = i > 0
      }
      node[0].role = LEADER; node[1].joins = JOINING; node[2].leaves = LEAVING
    }
    run Replica(0); run Replica(1); run Replica(2);
#if NODES > 3
    run Replica(3);
#endif
#if NODES > 4
    run Replica(4)
#endif
  }
}
