/*
 * Bootstrap: section 10 of backend-replicated-log/docs/protocol.md. README.md says how to read and run it.
 *
 * Members 0, 1 and 2 start on the empty disks 0, 1 and 2. Member 0 is the founder. A disk is an
 * incarnation. Up to NEW_DISKS times, a process starts on a new disk under any of these ids.
 *
 * There is no network. Each record remembers who has ever held it, voted under it or learned from
 * it, and whatever such a disk has said may arrive at any later time, again, or never, even when
 * the disk is gone. A crash changes nothing, since every message waits for its sync.
 *
 * The model allows more than the code: nobody waits, listens or stops.
 */
#include "macros.h"

#ifndef NEW_DISKS       /* at most 3 */
#define NEW_DISKS 1
#endif
#ifndef RECORDS         /* 3 or 4 */
#define RECORDS 3
#endif
#ifndef TWINS           /* 1: the old disk may go on running beside the new one, or come back */
#define TWINS 1
#endif
#define DISKS (3 + NEW_DISKS)

mtype = { ABSENT, EMPTY, HOLDING, VOTING, LEARNING, GONE };

mtype = {               /* the rules that can be removed */
  OnlyTheFounder,       /* step 1: the member with the lowest id proposes */
  SyncTheRecord,        /* step 2: a member syncs the record before it replies Holding */
  NoLowerAttempt,       /* step 2: it does not return to a lower attempt on its own */
  RequireAll,           /* require all members, not a majority (P38) */
  HoldFirst,            /* hold first, then begin */
  VoterRefuses,         /* a voter refuses all other records */
  GiveUpOnlyIfDead,     /* the held record is given up only if it can never begin */
  FounderLeft,          /* ... as when its founder has joined another ensemble (N25) */
  LostNeverBootstraps,  /* a replica that lost a log never bootstraps */
  MatchTheRecord,       /* section 11: Holding must match the record, not only its attempt (M21) */
  TheLimit              /* not a rule: the exception in "Limits of bootstrap" */
};

typedef Record {
  byte attempt;
  byte founder;
  byte members;         /* the disks that it names */
  byte holders;         /* the disks that have ever said Holding */
  byte voters;          /* ... shown VOTING, or sent Begin */
  byte learners         /* ... shown LEARNING with this ensemble */
};
Record record[RECORDS + 1];     /* record 0 is none, and has attempt 0 */
byte records;

mtype phase[DISKS] = ABSENT;
byte id[DISKS];
byte held[DISKS];
byte ensemble[DISKS];           /* the record that it has begun, joined or remembers */
byte disksOf[3];                /* by id, all disks so far */
byte disks = 3;
byte shownEmpty = 7;            /* the disks that a founder may name */
byte doubled;                   /* for the invariant: disks whose id an empty process has used, */
byte twinIds;                   /* and ids that two processes have had at once */

/* Scratch values, which are no part of a state. */
hidden byte at_most_one_log, intact_disk_is_kept, q, wasLog;

#define me            _pid
#define mine          record[held[me]]
#define OTHERS(set)   ((set) & ~disksOf[id[me]])     /* replicas ignore their own id */
#define NAMES_ME(r)   HAS(record[r].members, me)
#define IS_LOG(r)     (SIZE(record[r].voters) >= 2)
#define MAY_BOOTSTRAP (phase[me] == EMPTY || phase[me] == HOLDING \
                       || phase[me] == VOTING && OFF(VoterRefuses))

/*
 * "At most one record gets a quorum." "Limits of bootstrap" excepts a log if every one of its voters
 * has lost both its disk and its .ensemble file, or shares its id with a process that began empty.
 */
#define EXCEPTED(r)  ((record[r].voters & ~doubled) == 0 && !OFF(TheLimit))
inline checkOneLog(r) {
  for (q : 1 .. RECORDS) {
    CHECK(at_most_one_log, q == r || !IS_LOG(q) || !IS_LOG(r) || EXCEPTED(q) || EXCEPTED(r))
  }
}

inline hold(r) {
  phase[me] = HOLDING; held[me] = r; ensemble[me] = 0;
  record[r].holders = record[r].holders | ONE(me);
  printf("disk %d holds record %d (attempt %d, members %d)\n", me, r, mine.attempt, mine.members)
}

inline begin(r) {
  ensemble[me] = r; phase[me] = VOTING; held[me] = 0;
  printf("disk %d votes under record %d\n", me, ensemble[me]);
  wasLog = IS_LOG(ensemble[me]);
  record[ensemble[me]].voters = record[ensemble[me]].voters | ONE(me);
  if :: !wasLog -> checkOneLog(ensemble[me]) :: else fi
}

/* Bootstrap.observe: the status that was heard last from an id may be any that was ever sent. */
#define HAS_HELD(r)  HAS(record[r].holders, d)
inline observe(member) {
  if
  :: id[me] == member -> d = me; shown = mine.attempt
  :: else ->
     if
     :: true -> d = member
     :: HAS(disksOf[member] & shownEmpty, 3) -> d = 3
     :: HAS(disksOf[member] & shownEmpty, 4) -> d = 4
     :: HAS(disksOf[member] & shownEmpty, 5) -> d = 5
     fi;
     if
     :: true -> shown = 0
     :: HAS_HELD(1) -> shown = record[1].attempt
     :: HAS_HELD(2) -> shown = record[2].attempt
     :: HAS_HELD(3) -> shown = record[3].attempt
     :: HAS_HELD(RECORDS) -> shown = record[RECORDS].attempt
     fi
  fi;
  seen = seen | ONE(d);
  highest = MAX(highest, shown)
}

/* Step 1: Bootstrap.makeProgress, Bootstrap.isViable and Bootstrap.renew. */
#define RIVAL(r)   (r != held[me] && record[r].attempt == mine.attempt && OTHERS(record[r].holders) != 0)
#define contested  (RIVAL(1) || RIVAL(2) || RIVAL(3) || RIVAL(RECORDS))
inline propose() {
  atomic {
    MAY_BOOTSTRAP && (id[me] == 0 || OFF(OnlyTheFounder)) && records < RECORDS ->
    observe(0); observe(1); observe(2);
    if
    :: seen != mine.members || highest > mine.attempt || contested ->
       records++;
       record[records].founder = me;
       record[records].members = seen;
       record[records].attempt = highest + 1;
       hold(records)
    :: else
    fi;
    d = 0; shown = 0; seen = 0; highest = 0
  }
}

/* Bootstrap.onFound */
inline onFound(r) {
  d_step {
    r <= records && MAY_BOOTSTRAP && NAMES_ME(r) && id[record[r].founder] != id[me] &&
    (record[r].attempt > mine.attempt || OFF(NoLowerAttempt)) ->
    hold(r)
  }
}

/* Bootstrap.onHolding and Bootstrap.makeProgress: it begins once all are seen to hold its record. */
#define ALSO(r)  (OFF(MatchTheRecord) && record[r].attempt == mine.attempt -> record[r].holders : 0)
#define SEEN     ((mine.holders | ALSO(1) | ALSO(2) | ALSO(3)) & mine.members)
inline beginAsFounder() {
  d_step {
    phase[me] == HOLDING && mine.founder == me &&
    (SIZE(SEEN) == 3 || SIZE(SEEN) == 2 && OFF(RequireAll) || OFF(HoldFirst)) ->
    begin(held[me])
  }
}

/*
 * Bootstrap.onBegin. A founder that has left frees the holders only for the ensemble that it has
 * joined (N58): an earlier record may have been superseded by one that they held in between.
 */
#define JOINED(r)       (r != held[me] && HAS(OTHERS(record[r].learners), mine.founder))
#define cannotBegin(r)  (OTHERS(record[r].voters & mine.members) != 0 \
                         || JOINED(r) && !OFF(FounderLeft) || OFF(GiveUpOnlyIfDead))
inline onBegin(r) {
  d_step {
    r <= records && OTHERS(record[r].voters) != 0 && NAMES_ME(r) &&
    (phase[me] == HOLDING || phase[me] == EMPTY && OFF(HoldFirst)) ->
    if
    :: r == held[me] || record[r].attempt < mine.attempt && cannotBegin(r) || phase[me] == EMPTY ->
       begin(r)
    :: else ->          /* "set the store aside"; no disk is ever rolled back here */
       CHECK(intact_disk_is_kept, record[r].attempt <= mine.attempt || WITHOUT != 0)
    fi
  }
}

/* MemberJoin.onStatus and MemberJoin.onFirstVoter */
inline onStatus(r) {
  d_step {
    r <= records && phase[me] != ABSENT && phase[me] != GONE && ensemble[me] == 0 &&
    OTHERS(record[r].voters | record[r].learners) != 0 ->
    if
    :: r == held[me] ->                 /* a voter, or a wiped replica that remembers the ensemble */
       begin(r)
    :: r != held[me] && OTHERS(record[r].voters) != 0 && NAMES_ME(r) ->
       CHECK(intact_disk_is_kept, phase[me] == HOLDING || WITHOUT != 0)
    :: r != held[me] && OTHERS(record[r].voters) != 0 && !NAMES_ME(r) ->
       phase[me] = LEARNING; ensemble[me] = r; held[me] = 0;
       printf("disk %d joins record %d as a learner\n", me, r);
       record[r].learners = record[r].learners | ONE(me)
    :: else
    fi
  }
}

/* Section 8, "Detecting the loss", and ReplicaStartup.recordLoss */
inline newDisk() {
  atomic {
    phase[me] != ABSENT && phase[me] != GONE && disks < DISKS ->
    id[disks] = id[me];
    if
    :: ensemble[me] != 0 ->             /* the store is lost; the .ensemble file is not */
       if
       :: OFF(LostNeverBootstraps) -> phase[disks] = EMPTY; shownEmpty = shownEmpty | ONE(disks)
       :: else ->
          phase[disks] = LEARNING; ensemble[disks] = ensemble[me];
          record[ensemble[me]].learners = record[ensemble[me]].learners | ONE(disks)
       fi
    :: ensemble[me] == 0 ->             /* the store is damaged before there is such a file */
       phase[disks] = LEARNING
    :: true ->                          /* an empty machine */
       phase[disks] = EMPTY; shownEmpty = shownEmpty | ONE(disks);
       doubled = doubled | disksOf[id[me]]
    fi;
    if
    :: TWINS && phase[disks] == EMPTY && HAS(doubled, me) -> twinIds = twinIds | ONE(id[me])
    :: true -> phase[me] = GONE; held[me] = 0; ensemble[me] = 0
    fi;
    disksOf[id[me]] = disksOf[id[me]] | ONE(disks);
    doubled = doubled | HAS(twinIds, id[me]) << disks;
    printf("new disk %d with id %d is %e; disk %d is %e\n", disks, id[me], phase[disks], me, phase[me]);
    disks++
  }
}

/* What a power loss would do if the held record were not synced. */
inline powerLoss() {
  d_step { OFF(SyncTheRecord) && phase[me] == HOLDING -> phase[me] = EMPTY; held[me] = 0 }
}

/* A d_step cannot choose, so each record has its own branch. */
#define EACH_RECORD(step) :: step(1) :: step(2) :: step(3) :: step(RECORDS)

active [DISKS] proctype Replica() {
  byte d, shown, seen, highest;
  do
  :: propose()
  :: beginAsFounder()
  EACH_RECORD(onFound)
  EACH_RECORD(onBegin)
  EACH_RECORD(onStatus)
  :: newDisk()
  :: powerLoss()
  od
}

init {
  d_step { for (q : 0 .. 2) { phase[q] = EMPTY; id[q] = q; disksOf[q] = ONE(q) } }
}
