package io.registrar.tck;

import io.registrar.spi.Candidate;
import io.registrar.spi.Election;
import io.registrar.spi.StorageException;
import io.registrar.tck.plain.LeasedPlainStorageProvider;
import io.registrar.tck.plain.PlainLease;
import io.registrar.tck.plain.PlainStore;

/** Elections by a lease, each with a fault that shows only over time. */
final class BrokenLeases {
  private BrokenLeases() {}

  /** After seven seconds the renewals are no longer committed, and still count as done. */
  public static class StopsRenewingUnawares extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean renew(Row won) throws StorageException {
          return now() > won.until() + 4_000 || super.renew(won);
        }
      };
    }
  }

  /** Never extends the lease, and correctly reports its loss after the first period. */
  public static class GivesUpInsteadOfRenewing extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean renew(Row won) throws StorageException {
          return now() < won.until() - 500;
        }
      };
    }
  }

  /** Deposes the current leader even if the caller named a different one. */
  public static class DeposesWhoeverLeads extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean isNamed(Row row, String identity) {
          return true;
        }
      };
    }
  }

  /** Deposes a leader that has renewed its lease meanwhile, because it compares only the term. */
  public static class DeposesDespiteRenewals extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean isUnrenewed(Row seen, Row row) {
          return row.term() == seen.term();
        }
      };
    }
  }

  /** Releases by candidate instead of by term, so it can release that candidate's later lease. */
  public static class ReleasesByName extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean releases(Row won, Row row, boolean again) {
          return row.holder().equals(won.holder());
        }
      };
    }
  }

  /** The first release is unconditional, so it can release a successor's lease. */
  public static class ReleasesWhatItHasLost extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean releases(Row won, Row row, boolean again) {
          return !again;
        }
      };
    }
  }

  /** A renewal that changes no row counts as done. */
  public static class IgnoresTheRowCount extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean renew(Row won) throws StorageException {
          super.renew(won);
          return true;
        }

        @Override
        protected boolean hasRunOut(long renewed) {
          return false;
        }
      };
    }
  }

  /** A renewal writes its own row back, whoever holds the lease. */
  public static class RenewsOverItsSuccessor extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean renew(Row won) throws StorageException {
          return update(row -> row.until() > 0, row -> won.until(now() + MILLIS)).isPresent();
        }

        @Override
        protected boolean hasRunOut(long renewed) {
          return false;
        }
      };
    }
  }

  /** Never expires the lease locally, so it keeps leading while the engine is unreachable. */
  public static class LeadsWhileTheEngineIsSilent extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected boolean hasRunOut(long renewed) {
          return false;
        }
      };
    }
  }

  /** A lease reserved for a successor stays reserved for ever. */
  public static class WaitsForItsSuccessorForEver extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        protected long reservedUntil() {
          return Long.MAX_VALUE;
        }
      };
    }
  }

  /** Reserves the lease for a standby that has only announced itself. */
  public static class ReservesForTheAnnounced extends LeasedPlainStorageProvider {
    @Override
    protected Election election(PlainStore store) {
      return new PlainLease(store) {
        @Override
        public void announce(Candidate standby) {
          try {
            update(row -> true, row -> new Row(row.term(), Long.MAX_VALUE, standby, true));
          } catch (StorageException e) {
            throw new IllegalStateException(e);
          }
        }
      };
    }
  }
}
