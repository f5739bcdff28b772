package io.registrar.tck;

import java.util.ArrayList;
import java.util.List;

/** Which broken storage is rejected by which rule, and the odd ones that are accepted. */
final class KillMatrix {
  private static final List<Row> ROWS = new ArrayList<>();

  /**
   * One broken storage.
   *
   * @param fault its fault, in the words of one who explains it
   */
  record Row(String rule, Class<?> storage, String fault) {}

  static {
    add("1.1", BrokenRecords.FoldsCase.class, "keys are compared without their case");
    add("1.1", BrokenRecords.NormalisesUnicode.class, "keys are normalised (NFC)");
    add("1.1", BrokenRecords.TrimsKeys.class, "spaces at a key's end are lost (a CHAR column)");
    add("1.1", BrokenRecords.DeletesByPrefix.class, "/ is a path: a/b is deleted with a");
    add("1.1", BrokenBatches.KeepsKeysInAscii.class, "bytes from 0x80 on become ?");
    add(
        "1.1",
        BrokenBatches.EncodesKeysByDefault.class,
        "keys are encoded with the default charset");
    add("1.1", BrokenBatches.CutsLongKeys.class, "keys are cut at 255 characters");
    add("1.2", BrokenRecords.TakesEmptyForAbsent.class, "an empty value is read as absent");
    add("1.2", BrokenRecords.CutsLongValues.class, "values are cut at 64 KiB");
    add("1.2", BrokenBatches.LosesLargeValues.class, "values from 200 KiB on are lost silently");
    add("1.2", BrokenBatches.KeepsValuesAsText.class, "values are converted to text");
    add("1.3", BrokenRecords.WritesBeforeItChecksLimits.class, "limits are checked after a write");
    add("1.3", BrokenOutcomes.BurnsAVersionOnARefusal.class, "a refused batch uses up a version");
    add(
        "1.4",
        BrokenCorners.MergesIntoTheLastArrays.class,
        "a merged step reuses the last one's arrays");
    add("1.4", BrokenRecords.KeepsTheCallersArray.class, "the caller's array is stored uncopied");
    add("1.4", BrokenRecords.HandsOutItsOwnArrays.class, "the stored array is handed out");
    add("1.4", BrokenShortcuts.SharesPastTheFence.class, "commitShared is not fenced");
    add("1.4", BrokenShortcuts.OverwritesASharedArray.class, "a put writes into the old array");
    add("1.4", BrokenShortcuts.SharesOneReadBuffer.class, "nextShared reuses its buffer");
    add(
        "1.4",
        BrokenShortcuts.RefillsABufferOfTheSameSize.class,
        "nextShared refills a large buffer that fits");
    add("1.4", BrokenShortcuts.SharesChangesWithoutDeletes.class, "nextShared drops deletes");
    add(
        "2.1",
        BrokenMoments.IsAtomicOnlyForItsOwnReaders.class,
        "another instance sees half a commit");
    add("2.1", BrokenRecords.AppliesKeyByKey.class, "a batch is applied key by key");
    add("2.1", BrokenRecords.MislabelsTheHeader.class, "long headers are cut");
    add("2.1", BrokenBatches.SplitsLargeBatches.class, "more than 1,000 keys are two transactions");
    add("2.1", BrokenBatches.MovesTheHeadFirst.class, "the head moves before the records do");
    add("2.2", BrokenMoments.TearsLateInASlowCommit.class, "two writes, late in a slow commit");
    add("2.2", BrokenSessions.AcknowledgesBeforeItIsDurable.class, "acknowledges before writing");
    add("2.2", BrokenRestarts.NeverSyncs.class, "the sync option is never set");
    add("2.3", BrokenSessions.CountsVersionsInMemory.class, "a restart resets the version");
    add("2.3", BrokenOutcomes.TakesVersionsFromTheClock.class, "the version is the clock's time");
    add(
        "2.3",
        BrokenOutcomes.CallsTheSameBytesNoCommit.class,
        "an unchanged value gets no version");
    add("2.3", BrokenFences.KnowsStatesByAnInt.class, "a cache whose key is (int) version");
    add("2.4", BrokenCorners.BearsOneLimitAtATime.class, "fails at both limits at once");
    add("2.4", BrokenCorners.SendsEachKeyTwice.class, "deletes of long keys outgrow a request");
    add("2.4", BrokenBatches.TakesFewerKeysThanItSays.class, "1,000 keys at most, 4,000 declared");
    add("2.5", BrokenRecords.IgnoresDeletes.class, "deletes are ignored");
    add("2.5", BrokenBatches.FailsToDeleteTheAbsent.class, "deleting an absent key fails");
    add(
        "2.5",
        BrokenBatches.OrdersDeletesByTheClock.class,
        "within a tick of the clock a delete wins");
    add("2.5", BrokenBatches.SweepsLater.class, "deferred cleanup removes a newer put");
    add("3.1", BrokenSessions.KeepsTheFenceInMemory.class, "the epoch is written with a commit");
    add("3.1", BrokenSessions.IgnoresTheFloor.class, "the floor is ignored");
    add("3.1", BrokenOutcomes.KnowsItsOwnerAgain.class, "the same owner gets the same epoch");
    add("3.1", BrokenFences.EndsItsTermOnClosing.class, "a clean close lowers the epoch");
    add("3.2", BrokenSessions.LetsTheFencedCommit.class, "the epoch is never checked");
    add("3.2", BrokenSessions.ChecksTheFenceBeforeTheWrite.class, "check and write are not atomic");
    add(
        "3.2",
        BrokenSessions.ChecksTheFenceInItsOwnProcess.class,
        "ignores other processes' epochs");
    add("3.2", BrokenFences.KnowsItsLastBatchAgain.class, "a repeated batch gets its old answer");
    add("3.2", BrokenFences.AcknowledgesWhatChangesNothing.class, "a no-op skips the epoch check");
    add("3.2", BrokenFences.WritesTheHeaderUnfenced.class, "a fenced batch writes its header");
    add("3.2", BrokenFences.ComparesEpochsAsInts.class, "epochs 2^32 apart are the same");
    add("3.2", BrokenFences.ComparesEpochsAsDoubles.class, "neighbours beyond 2^53 are the same");
    add("3.2", BrokenFences.GivesAnUnusedEpochBack.class, "an epoch without commits is undone");
    add("3.3", BrokenSessions.ForgivesTheFenced.class, "every fourth fenced call succeeds");
    add("3.4", BrokenSessions.GivesOneEpochTwice.class, "two acquires read the same epoch");
    add(
        "3.4",
        BrokenSessions.ChecksTheFenceInItsOwnProcess.class,
        "ignores other processes' epochs");
    add("3.5", BrokenSessions.ConfirmsByCommitting.class, "confirm uses up a version");
    add("3.5", BrokenOutcomes.ConfirmsWithoutAsking.class, "confirm always says yes");
    add("3.5", BrokenFences.ConfirmsFromItsLastCommit.class, "trusts its last commit for 250 ms");
    add("3.5", BrokenFences.ConfirmsFromItsLease.class, "does not ask while it holds the lease");
    add("4.1", BrokenOutcomes.AcquiresOneCommitBehind.class, "the snapshot lacks the last commit");
    add("4.2", BrokenRecords.ReadsFromItsOwnMemory.class, "a cache, stale after another process");
    add("4.2", BrokenRecords.CachesTheHead.class, "readHead is stale after another process");
    add("4.2", BrokenShortcuts.RefreshesTheHeadByVersion.class, "readHead misses an acquire");
    add("4.2", BrokenShortcuts.TakesTheHeadFromItsFeed.class, "readHead trusts an open feed");
    add("4.2", BrokenShortcuts.TakesTheHeadFromItsMerges.class, "readHead trusts a merged feed");
    add("4.2", BrokenSessions.ReadFences.class, "read raises the epoch");
    add("4.2", BrokenRecords.ReadsOneCommitBehind.class, "read is one commit behind");
    add("4.2", BrokenRecords.ListsOnePage.class, "listings end at 10,000 records");
    add(
        "4.2",
        BrokenPages.SessionComparesKindAndIdApart.class,
        "`kind >= ? and id > ?`, in sessions only");
    add(
        "4.2",
        BrokenPages.SessionTakesAShortPageForTheLast.class,
        "a page cut at 16 MiB ends a session's snapshot");
    add(
        "4.2",
        BrokenPages.KeepsTheIdForTheNextKind.class,
        "the cursor's id survives a page that ends with its kind");
    add(
        "4.2",
        BrokenPages.DropsTheRecordThatLooksAhead.class,
        "the record fetched to see if more follow is lost");
    add(
        "4.2",
        BrokenPages.LosesAFullLastPage.class,
        "a last page of exactly 4,096 records is lost");
    add(
        "4.2",
        BrokenPages.SkipsIdsThatExtendTheCursor.class,
        "the next page begins after the cursor's prefix");
    add(
        "4.2",
        BrokenPages.EndsAtAPageOfTombstones.class,
        "a page of deleted records ends the listing");
    add(
        "4.2",
        BrokenPages.EndsAtAnExactlyFullPage.class,
        "a page of exactly 4,000,000 bytes is the last");
    add(
        "4.2",
        BrokenPages.DropsTheRecordAcrossTheLimit.class,
        "the record that crosses 16 MiB is lost");
    add("4.2", BrokenPages.PinsOnlyTheFirstPage.class, "pages after 5,000 records are live");
    add("4.2", BrokenOutcomes.ReadsUntilNobodyCommits.class, "read waits until nobody commits");
    add("4.3", BrokenCorners.EndsAForgottenSnapshot.class, "a forgotten version ends the listing");
    add(
        "4.3",
        BrokenCorners.ReadsOnAtTheLatestVersion.class,
        "newer records replace forgotten ones");
    add("4.3", BrokenRecords.SnapshotsAreLive.class, "a snapshot shows later commits");
    add(
        "4.3",
        BrokenPools.PoolsAPrefetchingSnapshot.class,
        "after a snapshot is closed early, replies are one behind");
    add("5.2", BrokenMoments.FailsOnALateInterrupt.class, "a late interrupt is told as a failure");
    add(
        "5.2",
        BrokenSessions.CallsAnInterruptedCommitFailed.class,
        "applied, but reported as failed");
    add(
        "5.2",
        BrokenOutcomes.TakesItsOwnCommitForAnothers.class,
        "a retry conflicts with the first try");
    add("5.2", BrokenOutcomes.SwallowsTheInterrupt.class, "the interrupt's flag is lost");
    add("5.3", BrokenOutcomes.GoesOnAfterUnknown.class, "the session goes on after unknown");
    add("5.3", BrokenOutcomes.LandsAfterTheFence.class, "a commit in doubt passes the fence");
    add("5.3", BrokenErrors.LandsWhereNobodyCommits.class, "a commit in doubt lands 150 ms late");
    add("5.3", BrokenErrors.PlaysWhatWasInDoubt.class, "reopening applies a commit in doubt");
    add("5.4", BrokenOutcomes.WaitsWithoutATimeout.class, "waits for ever, or for 6 seconds");
    add("6.1", BrokenMoments.CrashesWhenClosedInItsWait.class, "a close crashes a waiting feed");
    add("6.1", BrokenMoments.AcknowledgesOnALateClose.class, "a close late in a commit loses it");
    add("6.1", BrokenSessions.ServesAfterClose.class, "a closed storage still serves calls");
    add("6.1", BrokenRestarts.AcknowledgesAfterClose.class, "acknowledges commits after close");
    add(
        "6.1",
        BrokenRestarts.ClosesTheNextOne.class,
        "a second close frees another opening's lock");
    add("6.1", BrokenRestarts.SharesOnePool.class, "one close ends the pool of all storages");
    add("6.1", BrokenChanges.LetsTheWaitingWait.class, "closing a feed does not wake its reader");
    add(
        "6.1",
        BrokenPools.PoolsAWaitingFeed.class,
        "after a waiting feed is closed, replies are one behind");
    add("6.2", BrokenRestarts.DeletesComeBack.class, "deletes are undone by a restart");
    add("6.2", BrokenRestarts.ForgetsTheHeader.class, "the header is lost by a restart");
    add("6.3", BrokenRestarts.TakesNoLock.class, "a second process is let in");
    add("6.3", BrokenRestarts.NamesNoHolder.class, "the refusal does not name the holder");
    add("6.4", BrokenSessions.LeaksAThread.class, "a thread is left at each close");
    add("6.4", BrokenRestarts.LeaksAFile.class, "a file is left open at each close");
    add("6.4", BrokenOpens.KeepsItsLock.class, "an interrupted open keeps the lock");
    add("6.4", BrokenOpens.LeavesAThread.class, "an interrupted open leaves a thread");
    add("6.5", BrokenCorners.NamesOneLeaderForAll.class, "the leader is another registry's");
    add("6.5", BrokenCorners.HasOneJournalForAll.class, "a feed tells another registry's changes");
    add("6.5", BrokenSessions.FoldsRegistryNames.class, "a.b and a_b are one registry");
    add("6.5", BrokenRestarts.FoldsTheCaseOfRegistries.class, "a and A are one registry");
    add("7.1", BrokenRestarts.CrashesOverDamage.class, "damage is an unchecked exception");
    add("7.1", BrokenRestarts.MakesRecordsBeforeItChecks.class, "damaged records crash acquire");
    add("7.2", BrokenRestarts.TakesAnotherFormatForNothing.class, "another format counts as empty");
    add("7.3", BrokenSessions.SwallowsTheErrorsOfTheDisk.class, "disk errors are only logged");
    add("7.3", BrokenErrors.WritesTheFailedWithTheNext.class, "a failed batch is written later");
    add("7.3", BrokenErrors.TakesBackPutsAlone.class, "a failed commit's deletes stay");
    add("7.3", BrokenDiagnoses.RepeatsItsLastFailure.class, "unwritable until a commit succeeds");
    add(
        "8.3",
        BrokenMoments.LeadsUnnamedAfterAWait.class,
        "a winner that waited keeps the old name");
    add("8.3", BrokenMoments.LetsItsLeaseRunOut.class, "resign leaves a short lease to expire");
    add("9.1", BrokenCorners.TellsOnlyWhatFitsAMessage.class, "keys beyond 256 KiB are left out");
    add("9.1", BrokenChanges.SkipsAChange.class, "every seventh change is skipped");
    add("9.1", BrokenChanges.TellsAChangeTwice.class, "every seventh change is repeated");
    add("9.1", BrokenChanges.TellsTheLatestFirst.class, "the newest pending change comes first");
    add("9.1", BrokenChanges.TellsBeforeItIsDurable.class, "published before it is written");
    add("9.1", BrokenChanges.TellsWhatIsRefused.class, "published before the fence is checked");
    add("9.2", BrokenMoments.TrimsAtAThousandUnsaid.class, "skips what is 1,000 commits old");
    add("9.2", BrokenCorners.TellsPastTheForgotten.class, "forgotten commits are skipped");
    add("9.2", BrokenChanges.LeavesAGap.class, "begins with the oldest change that is kept");
    add("9.2", BrokenChanges.ForgetsItAllUnsaid.class, "changes of earlier processes are skipped");
    add("9.2", BrokenChanges.WaitsForWhatIsBeyond.class, "waits for a version that is not there");
    add("9.2", BrokenChanges.GoesOnAfterTheSnapshot.class, "continues after StartFromSnapshot");
    add("9.3", BrokenCorners.ReadsALargeStepInPages.class, "a large step mixes versions");
    add("9.3", BrokenMerges.MergesWithoutDeletes.class, "only the keys of puts are journalled");
    add("9.3", BrokenMerges.CancelsAPutByADelete.class, "a put and a later delete cancel out");
    add("9.3", BrokenMerges.ReadsValuesAfterTheHead.class, "values are newer than the version");
    add("9.3", BrokenMerges.MergesUnderTheFirstEpoch.class, "the epoch is read only once");
    add("9.3", BrokenMerges.GivesUpAtATakeover.class, "a new session empties the journal");
    add("9.4", BrokenCorners.MergesPastTheForgotten.class, "forgotten versions are left out");
    add("9.4", BrokenMerges.MergesWhatIsLeft.class, "a journal that has wrapped is used");
    add("9.4", BrokenMerges.JournalsNoLargeCommit.class, "a large commit counts as empty");
    add("9.4", BrokenMerges.AwaitsAVersionBeyond.class, "waits for a version that is not there");
    add("9.4", BrokenMerges.MergesAfterGivingUp.class, "continues after StartFromSnapshot");
    add("9.5", BrokenMerges.CutsShortWaits.class, "a wait under a second ends at once");
    add("9.5", BrokenMerges.IsNotWokenByACommit.class, "a commit is noticed at the timeout");
    add("9.5", BrokenMerges.IsNotWokenByAClose.class, "closing a feed does not wake its reader");
    add(
        "9.5",
        BrokenPools.PoolsAWaitingMergedFeed.class,
        "after a waiting feed is closed, replies are one behind");
    add("10", BrokenSessions.HasNoElectionAndDoesNotSaySo.class, "throws an unchecked exception");
    add(
        "10",
        BrokenRestarts.LetsItsCapabilitiesBeChanged.class,
        "callers may change what it declares");
    add("11", BrokenOptions.UpgradesUnderANewEpoch.class, "upgrade fences the leader");
    add("11", BrokenOptions.UpgradesOnePage.class, "upgrade copies 1,000 records");
    add("11", BrokenOptions.UpgradesWithoutEmptyValues.class, "upgrade drops empty values");
    add("11", BrokenOptions.RecallsOnlyTheLatest.class, "an older memory counts as stale");
    add("11", BrokenOptions.RecallsOnlyItsOwnNames.class, "recall needs its own names");
    add("11", BrokenOptions.RemembersOnlyWhileOpen.class, "toRemember fails after close");
    add("11", BrokenOptions.TellsItsOwnClock.class, "the clock is this machine's");
    add("11", BrokenOptions.TellsTheClockOfATimeZone.class, "local time is taken for UTC");
    add("11", BrokenOptions.TellsTheClockOfItsLogin.class, "the clock is read once");
    add("11", BrokenOptions.AddsGaugesLater.class, "a gauge appears with a commit");
    add("11", BrokenOptions.KeysCertificatesByFile.class, "certificates are keyed by file");
    add("11", BrokenOptions.CountsItselfAsOlder.class, "olderMembers is never empty");
    add("11", BrokenOptions.CreatesWhatItLooksFor.class, "mayHoldRegistry creates a directory");
    add("11", BrokenOptions.LooksInTheWrongPlace.class, "mayHoldRegistry denies a registry");
    add("11", BrokenDiagnoses.LooksOnlyForADirectory.class, "deletedFile misses deleted files");
    add("11", BrokenDiagnoses.MissesAFileThatComesLater.class, "a new registry counts as deleted");
    add("11", BrokenDiagnoses.ExplainsWithoutWords.class, "whyLost is blank");
    add("H", BrokenSessions.LetsTheFencedCommit.class, "the epoch is never checked");
    add("H", BrokenRecords.ReadsOneCommitBehind.class, "read is one commit behind");
    add("H", BrokenOutcomes.LandsAfterTheFence.class, "a commit in doubt passes the fence");
    add("H", BrokenSessions.AcknowledgesBeforeItIsDurable.class, "acknowledges before writing");
    add("H", BrokenRecords.IgnoresDeletes.class, "deletes are ignored");
  }

  private KillMatrix() {}

  static List<Row> rows() {
    return List.copyOf(ROWS);
  }

  private static void add(String rule, Class<?> storage, String fault) {
    ROWS.add(new Row(rule, storage, fault));
  }

  /** The table of tck/README.md. */
  static String markdown() {
    StringBuilder table =
        new StringBuilder("| rule | broken storage | what is broken |\n|---|---|---|\n");
    for (Row row : ROWS) {
      table
          .append("| ")
          .append(row.rule)
          .append(" | `")
          .append(row.storage.getSimpleName())
          .append("` | ")
          .append(row.fault)
          .append(" |\n");
    }
    return table.toString();
  }
}
