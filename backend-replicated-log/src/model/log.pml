/*
 * Choosing entries, changing members and replacing lost disks: sections 3, 4, 5, 7 and 8 of
 * backend-replicated-log/docs/protocol.md. README.md says how to read and run it.
 *
 * A disk is an incarnation. Disks 0, 1 and 2 have begun the log. Disks 3 and 4 are learners, with
 * the ids ID3 and ID4: an id below 3 makes a replacement, and id 3 an added member. No step loses a
 * disk, because any disk may fall silent for ever at any time. It may also go on: that is a late
 * vote, an old disk that returns, or two processes with one id.
 *
 * There is no network. An Accept, once sent, may arrive at any later time, again, or never. A reply
 * is counted at once, and the proposer may act on the count at any later time. A lost Promise is
 * the same as a lost Prepare but for a raised promise, which only forbids steps.
 *
 * A Disk holds only what is synced, so a crash changes nothing here. A proposer is just a ballot:
 * it belongs to nobody, may begin at any time, and crashes by taking no further step.
 *
 * The model allows more than the code. It has no leases and no waiting, an entry may be learned as
 * soon as it is chosen, and a membership may be a ballot's first entry (P45).
 */
#include "macros.h"

#ifndef BALLOTS         /* at most 3 */
#define BALLOTS 2
#endif
#ifndef POSITIONS       /* at most 3 */
#define POSITIONS 2
#endif
#ifndef DISKS           /* 3 to 5 */
#define DISKS 3
#endif
#ifndef ID3             /* the id of disk 3 */
#define ID3 2
#endif
#ifndef ID4             /* the id of disk 4 */
#define ID4 3
#endif
#ifndef REMOVALS        /* 1: members may be removed */
#define REMOVALS 0
#endif
#ifndef EAGER           /* 1: a replica learns at any time; 0: only when it needs to */
#define EAGER 0
#endif

mtype = { UNUSED, PREPARING, ACCEPTING };

mtype = {               /* the rules that can be removed */
  /* Section 3 */
  SyncPromise,          /* sync before replying (P01, P02) */
  SyncVote,             /* ... (P03) */
  RejectBelowPromise,   /* reject accepts below the promise (P04) */
  AcceptRaisesPromise,  /* an accept raises the promise (P06) */
  UniqueBallots,        /* ballots are unique (P27, P28) */
  AdoptAny,             /* adopt a reported entry (P12) */
  AdoptHighest,         /* ... the one with the highest ballot (P14) */
  MoreThanHalf,         /* a quorum is more than half (P17) */
  CountOnce,            /* count a voter once (P18) */
  CountRightBallot,     /* ... for the right ballot (P19) */
  /* Sections 4 and 5 */
  LearnBeforeAccept,    /* an acceptor accepts at p only after learning all earlier positions */
  FetchBeforePropose,   /* a new proposer fetches what its quorum has learned (P25) */
  NoticeAfterQuorum,    /* a notice is sent only after a quorum has accepted (P23) */
  NoticeMatchesTag,     /* it counts only if the tag matches (P21) */
  NeverRewrite,         /* a learned position is never rewritten (P22) */
  /* Section 7 */
  WaitForMembership,    /* propose nothing past an undecided membership entry (P44) */
  PrepareAgain,         /* prepare again among the new voters (P43) */
  CountIncarnations,    /* count only the incarnations in the position's membership (P41) */
  OneAtATime,           /* change one member at a time (P35) */
  CatchUpFirst,         /* a new member catches up before it votes (P36) */
  /* Section 8 */
  NewIncarnation,       /* a new disk is a new incarnation; instead it only catches up (A2) */
  NewIncarnationToo,    /* ... or also copies the others' highest promise (A3) */
  NamedFirst,           /* step 1: a learner does not vote (P07) */
  AdoptPromise,         /* step 4: it adopts the highest promise of the others (P08, P09, P10) */
  VoteOnlyAfter,        /* step 5: it votes only on positions after m (P46) */
  /* Not rules */
  KeptCheck,            /* check agreement alone */
  NewDisksIdle          /* fails once every new disk has voted for a chosen entry */
};

/* An entry is a tag and the voters after it. A batch leaves the voters as they are. */
#define ENTRY(tag, voters)  ((tag) << 5 | (voters))
#define VOTERS(entry)       ((entry) & 31)
#define ID(d)               (d == 3 -> ID3 : (d == 4 -> ID4 : d))
#define SAME_ID(d)          ((ONE(ID(d)) & 7) | (ID(d) == ID3 -> 8 : 0) | (ID(d) == ID4 -> 16 : 0))

byte log[POSITIONS + 1] = 7;    /* what is chosen; log[0] stands for the bootstrap record */
byte end;                       /* the last chosen position */
#define VOTERS_OF(p)  VOTERS(log[(p) - 1])

typedef Disk {
  byte promised;
  byte learned;                 /* it holds log[1..learned] */
  byte votedAt;                 /* its one accepted entry: the position, 0 for none, */
  byte votedUnder;              /* and the ballot */
  byte admittedAt;              /* m in section 8 */
  byte answered;                /* step 4: the voters that have told their promise, */
  byte told                     /* and the highest of these */
};
Disk disk[DISKS];
byte voting = 7;                /* the disks that are no learners */
bit wiped;

typedef Ballot {
  mtype phase = UNUSED;
  byte position;
  byte promises;                /* phase 1: who has promised, */
  byte highest;                 /* and the highest ballot that they have reported */
  byte entry[POSITIONS + 1];    /* phase 2: each Accept that was sent, */
  byte voters[POSITIONS + 1];   /* whose votes count for it, */
  byte votes[POSITIONS + 1]     /* and who has accepted; CHOSEN once that is a quorum */
};
Ballot ballot[4];
#define CHOSEN 255

/* Scratch values, which are no part of a state. */
hidden byte one_entry_per_position, chosen_entry_is_kept, new_disks_stay_idle, i, at, lacking;
byte choosers;                  /* only for NewDisksIdle */

/* Membership.quorum and VoteCounter.count */
#define RANK(b)  (OFF(UniqueBallots) && b == 2 -> 1 : b)
#define IS_QUORUM(set, of)  ((OFF(CountOnce) -> 4 : 2) * SIZE((set) & (of)) + OFF(MoreThanHalf) > SIZE(of))
#define COUNTED_AS(d)       (OFF(CountIncarnations) -> SAME_ID(d) : ONE(d))

/* ---------------------------------------------------------------- Invariants (section 1) */

/* "Once an entry is chosen at a position, it is the same on every member and never changes." */
inline agree(p, value) { CHECK(one_entry_per_position, log[p] == (value)) }

/*
 * "A minority of members may lose their disks." Whichever quorum of voters is left, one of them
 * has each chosen entry. Entries are acknowledged only once they are chosen.
 */
#define HOLDS(d, p) (disk[d].learned >= p || \
                     disk[d].votedAt == p && ballot[disk[d].votedUnder].entry[p] == log[p])
inline checkKept() {
  for (at : 1 .. end) {
    lacking = 0;
    for (i : 0 .. DISKS - 1) { lacking = lacking | (HOLDS(i, at) -> 0 : ONE(i)) }
    lacking = lacking & voting & VOTERS(log[end]);
    CHECK(chosen_entry_is_kept, 2 * SIZE(lacking) <= SIZE(VOTERS(log[end])) || OFF(KeptCheck))
  }
  skip
}

/* ---------------------------------------------------------------- Replicas */

#define me    _pid
#define my    disk[me]

/* Section 5: ChosenLog.learnTagged if the notice names the accepted entry, or else a Fetch. */
inline learnThrough(p) {
  if
  :: my.learned < p ->
     if
     :: my.votedAt != 0 && my.votedAt <= p ->
        if
        :: OFF(NoticeMatchesTag) -> agree(my.votedAt, ballot[my.votedUnder].entry[my.votedAt])
        :: else
        fi;
        my.votedAt = 0; my.votedUnder = 0
     :: else
     fi;
     my.learned = p
  :: else
  fi
}

/* Acceptor.votesAt, for a replica that has learned through k. */
#define VOTES_AT(p, k) (OFF(NamedFirst) && !HAS(voting, me) || \
  HAS(voting, me) && (p > my.admittedAt || OFF(VoteOnlyAfter)) && ((k) >= p || HAS(VOTERS(log[k]), me)))

/*
 * Section 3, step 1: Acceptor.onPrepare, then PreparePhase.onPromise. The acceptor may have learned
 * more than it has synced.
 */
inline onPrepare(b) {
  d_step {
    ballot[b].phase == PREPARING && RANK(b) >= RANK(my.promised) &&
    (VOTES_AT(ballot[b].position, my.learned) || VOTES_AT(ballot[b].position, ballot[b].position - 1)) &&
    (my.learned < ballot[b].position || OFF(FetchBeforePropose)) &&
    (COUNTED_AS(me) & VOTERS_OF(ballot[b].position) & ~ballot[b].promises) != 0 ->
    if
    :: OFF(CountRightBallot) && my.promised != 0        /* a late promise to an earlier ballot */
    :: else -> my.promised = b
    fi;
    printf("disk %d promises ballot %d for position %d\n", me, b, ballot[b].position);
    ballot[b].promises = ballot[b].promises | COUNTED_AS(me) & VOTERS_OF(ballot[b].position);
    if
    :: my.votedAt == ballot[b].position && !OFF(AdoptAny) &&
       (my.votedUnder > ballot[b].highest || OFF(AdoptHighest)) -> ballot[b].highest = my.votedUnder
    :: else
    fi
  }
}

/* Section 3, step 2: Acceptor.onAccept, then AcceptPhase.onAccepted and AcceptPhase.choose. */
inline onAccept(b, p) {
  d_step {
    p <= POSITIONS && ballot[b].entry[p] != 0 && p <= end + 1 && VOTES_AT(p, p - 1) &&
    (RANK(b) >= RANK(my.promised) || OFF(RejectBelowPromise)) &&
    (my.learned < p || OFF(NeverRewrite)) && !(my.votedAt == p && my.votedUnder == b) ->
    printf("disk %d accepts position %d under ballot %d\n", me, p, b);
    if :: !OFF(LearnBeforeAccept) -> learnThrough(p - 1) :: else fi;
    if :: !OFF(AcceptRaisesPromise) -> my.promised = MAX(my.promised, b) :: else fi;
    if
    :: my.learned >= p -> agree(p, ballot[b].entry[p])
    :: else -> my.votedAt = p; my.votedUnder = b
    fi;
    ballot[b].votes[p] = ballot[b].votes[p] | ONE(me) & ballot[b].voters[p];
    if
    :: ballot[b].votes[p] != CHOSEN &&
       (IS_QUORUM(ballot[b].votes[p], ballot[b].voters[p]) || OFF(NoticeAfterQuorum)) ->
       if :: p > end -> end = p; log[p] = ballot[b].entry[p] :: else fi;
       agree(p, ballot[b].entry[p]);
       choosers = (OFF(NewDisksIdle) -> choosers | ballot[b].votes[p] : 0);
       CHECK(new_disks_stay_idle, DISKS == 3 || choosers >> 3 != ONE(DISKS - 3) - 1);
       ballot[b].votes[p] = CHOSEN
    :: else
    fi;
    checkKept()
  }
}

/* Section 8, step 3. MemberJoin.becomeVoter starts afresh at each later membership that it learns. */
inline learnMembership(m) {
  d_step {
    !HAS(voting, me) && m <= end && m > my.admittedAt &&
    VOTERS(log[m]) != VOTERS_OF(m) && HAS(VOTERS(log[m]), me) ->
    if :: !OFF(CatchUpFirst) -> learnThrough(m) :: else fi;
    my.admittedAt = m; my.answered = 0; my.told = 0
  }
}

/* Step 4: Acceptor.onAskPromise, MemberJoin.onPromiseIs and MemberJoin.becomeVoter. */
#define OTHER_VOTERS  (VOTERS(log[my.admittedAt]) & ~ONE(me))
inline onPromiseIs(d) {
  d_step {
    !HAS(voting, me) && my.admittedAt != 0 && HAS(OTHER_VOTERS & voting & ~my.answered, d) ->
    my.answered = my.answered | ONE(d);
    my.told = MAX(my.told, disk[d].promised);
    if
    :: SIZE(my.answered) > SIZE(OTHER_VOTERS) / 2 || OFF(AdoptPromise) ->
       if :: !OFF(AdoptPromise) -> my.promised = MAX(my.promised, my.told) :: else fi;
       printf("disk %d votes after position %d, with promise %d\n", me, my.admittedAt, my.promised);
       voting = voting | ONE(me); my.answered = 0; my.told = 0; checkKept()
    :: else
    fi
  }
}

/* What a power loss or an empty disk would do without the rules against it. */
inline forget() {
  if
  :: d_step { OFF(SyncPromise) -> my.promised = my.votedUnder }
  :: d_step { OFF(SyncVote) -> my.votedAt = 0; my.votedUnder = 0; checkKept() }
  :: d_step {
       (OFF(NewIncarnation) || OFF(NewIncarnationToo)) && !wiped ->
       printf("disk %d is emptied, and catches up\n", me);
       wiped = 1; my.votedAt = 0; my.votedUnder = 0; my.learned = end; my.promised = 0;
       if
       :: OFF(NewIncarnationToo) ->
          my.promised = MAX(disk[0].promised, MAX(disk[1].promised, disk[2].promised))
       :: else
       fi
     }
  fi
}

#define EACH_POSITION(b)  :: onAccept(b, 1) :: onAccept(b, 2) :: onAccept(b, 3)

active [DISKS] proctype Replica() {
  do
  :: onPrepare(1) :: onPrepare(2) :: onPrepare(3)
  EACH_POSITION(1) EACH_POSITION(2) EACH_POSITION(3)
  :: d_step { EAGER && my.learned < end -> at = my.learned + 1; learnThrough(at) }
  :: learnMembership(1) :: learnMembership(2) :: learnMembership(3)
  :: onPromiseIs(0) :: onPromiseIs(1) :: onPromiseIs(2) :: onPromiseIs(3) :: onPromiseIs(DISKS - 1)
  :: forget()
  od
}

/* ---------------------------------------------------------------- Proposers */

#define number  (_pid - DISKS + 1)
#define this    ballot[number]

/* Section 3, step 1: a proposer prepares the first position that it has not learned. */
inline prepare(p) {
  d_step {
    p <= POSITIONS && p <= end + 1 && p > this.position ->
    this.phase = PREPARING; this.position = p; this.promises = 0; this.highest = 0
  }
}

/* InputDispatcher.step and MemberReplacement.replace: add, replace or remove the member with disk d. */
#define MAY_ADD(d)     (d < DISKS && !HAS(next, d))
#define MAY_REMOVE(d)  (REMOVALS && HAS(next, d) && SIZE(next) > 1)
inline changeOne() {
  if
  :: skip                                               /* a batch */
  :: MAY_ADD(3) -> next = next & ~SAME_ID(3) | ONE(3)
  :: MAY_ADD(4) -> next = next & ~SAME_ID(4) | ONE(4)
  :: MAY_REMOVE(0) -> next = next & ~ONE(0)
  :: MAY_REMOVE(1) -> next = next & ~ONE(1)
  :: MAY_REMOVE(2) -> next = next & ~ONE(2)
  :: MAY_REMOVE(3) -> next = next & ~ONE(3)
  :: MAY_REMOVE(4) -> next = next & ~ONE(4)
  fi
}

/* AcceptPhase.startAccept: the reported entry with the highest ballot, or else any. */
inline propose(among) {
  this.voters[this.position] = among;
  if
  :: this.highest != 0 -> this.entry[this.position] = ballot[this.highest].entry[this.position]
  :: else ->
     next = this.voters[this.position];
     changeOne();
     if :: OFF(OneAtATime) -> changeOne() :: else fi;
     this.entry[this.position] = ENTRY(number, next);
     next = 0
  fi;
  printf("ballot %d proposes at position %d: tag %d, voters %d\n",
         number, this.position, this.entry[this.position] >> 5, VOTERS(this.entry[this.position]));
  this.phase = ACCEPTING; this.promises = 0; this.highest = 0
}

#define IS_CHOSEN     (this.votes[this.position] == CHOSEN)
#define SAME_VOTERS   (VOTERS(this.entry[this.position]) == this.voters[this.position])

active [BALLOTS] proctype Proposer() {
  byte next;
  do
  :: prepare(1) :: prepare(2) :: prepare(3)
  :: atomic {
       this.phase == PREPARING && IS_QUORUM(this.promises, VOTERS_OF(this.position)) ->
       propose(VOTERS_OF(this.position))
     }
  :: atomic {   /* Section 4: "A promise covers p and all later positions of the same membership." */
       this.phase == ACCEPTING && this.position < POSITIONS &&
       IS_CHOSEN && (SAME_VOTERS || OFF(PrepareAgain)) ->
       this.position++; propose(VOTERS(this.entry[this.position - 1]))
     }
  :: atomic {
       OFF(WaitForMembership) && this.phase == ACCEPTING && this.position < POSITIONS && !SAME_VOTERS ->
       this.position++; propose(this.voters[this.position - 1])
     }
  od
}
